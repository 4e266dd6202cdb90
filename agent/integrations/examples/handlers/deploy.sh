#!/bin/sh
# Deploys the version that the user event "deploy" names, once.
set -eu
state=${DEPLOY_STATE:-/var/lib/deployed}

# Any member can send this event, so accept only a single word that is no path or flag.
read -r version || true
case $version in
  '' | [!A-Za-z0-9]* | *[!A-Za-z0-9._-]*)
    echo "deploy: '$version' is no version" >&2
    exit 1
    ;;
esac
if [ "$(cat "$state" 2>/dev/null)" = "$version" ]; then
  exit 0
fi
${DEPLOY_COMMAND:-/usr/local/bin/deploy} "$version"
echo "$version" > "$state"
