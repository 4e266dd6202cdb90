# Part of fetch: Debian's fence agents, and a simulated BMC to test them against.
# shellcheck shell=bash disable=SC2154,SC2016 # the variables are defined in fetch, or expand in the wrapper scripts

fence_agents() {
  local entry
  open_cache || return 1
  entry=$cache/fence-agents-debian-$platform-$(cache_key debian.sh fencing.sh)
  cached fence-agents "$entry" fence_ipmilan unpack_fence_agents || unavailable fence-agents "Run this on Debian or Ubuntu" || return 1
  echo "fence-agents=$entry"
}

# The agents need the distribution's Python, because some of their libraries are compiled for it.
unpack_fence_agents() {
  local agent
  unpack_with_dependencies --reinstall fence-agents ipmitool openipmi || return 1
  for agent in fence_ipmilan fence_redfish; do
    wrap "$agent" 'export PYTHONPATH="$root/usr/share/fence:$root/usr/lib/python3/dist-packages"' \
      'exec /usr/bin/python3 "$root/usr/sbin/${0##*/}" "$@"' || return 1
  done
  wrap ipmitool 'exec "$root/usr/bin/ipmitool" "$@"' && wrap ipmi_sim 'exec "$root/usr/bin/ipmi_sim" "$@"' &&
    runs "$work/out/ipmitool" ipmitool -V && runs "$work/out/fence_ipmilan" Usage --help
}
