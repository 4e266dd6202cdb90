#!/bin/sh
# Applies a setting, KEY=VALUE, from the query "config", and prints the answer.
set -eu
file=${CONFIG_FILE:-/etc/app/settings}

read -r setting || true
key=${setting%%=*}
# Any member can send this query, so change only settings that exist.
case $key in
  "$setting" | *[!a-z_]*) key=- ;;
esac
if ! grep -q "^$key=" "$file"; then
  echo "rejected: there is no such setting"
  exit 0
fi
{ grep -v "^$key=" "$file" || true; echo "$setting"; } | sort > "$file.new"
mv "$file.new" "$file"
echo "applied $setting"
