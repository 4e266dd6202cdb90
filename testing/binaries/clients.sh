# Part of fetch: third-party Python and JavaScript clients for Serf's RPC, with pinned versions and checksums.
# shellcheck shell=bash disable=SC2154 # the variables are defined in fetch

# client LANGUAGE TOOL FILE...: installs the packages that these files pin into the cache.
client() {
  local language=$1 tool=$2 entry
  shift 2
  open_cache || return 1
  entry=$cache/$language-client-$(cache_key "$@")-$platform
  cached "$language-client" "$entry" . install_client "$language" "$tool" ||
    unavailable "$language-client" "It needs $language with $tool, and a network connection" || return 1
  echo "$language-client=$entry"
}

install_client() {
  command -v "$2" >/dev/null || because "there is no $2 on the PATH" || return 1
  say "$1-client: installing into the cache with $2"
  attempt "$1-client" "install_$1_client" || because "$2 failed ($(last_line))"
}

# Installs only the pinned packages: pip resolves no dependencies, and the wheels provide the build tools for the sources.
install_python_client() {
  local pip=(python3 -m pip install --quiet --no-deps --require-hashes --no-compile --target "$work/out")
  "${pip[@]}" --only-binary :all: -r "$here/python-client/wheels.txt" &&
    PYTHONPATH=$work/out MSGPACK_PUREPYTHON=1 "${pip[@]}" --no-build-isolation --no-binary :all: -r "$here/python-client/sources.txt"
}

install_node_client() {
  cp "$here/node-client/package.json" "$here/node-client/package-lock.json" "$work/out" && cd "$work/out" &&
    npm ci --ignore-scripts --no-audit --no-fund
}
