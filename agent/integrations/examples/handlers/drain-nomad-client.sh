#!/bin/sh
# Moves the jobs of Nomad clients whose machines have failed, and lets these clients work again when the machines are back.
# An agent of Consul or Serf must run on each machine, with the name of its Nomad client. Handles member-failed,member-join.
set -eu
api=${NOMAD_ADDR:-http://127.0.0.1:4646}/v1

call() { curl --fail --silent --show-error --max-time 10 --header "X-Nomad-Token: ${NOMAD_TOKEN-}" "$@"; }

case $SERF_EVENT in
  member-failed)
    which='.SchedulingEligibility == "eligible"'
    change='{"DrainSpec": {"Deadline": -1}, "Meta": {"reason": "machine failed"}}' ;;
  member-join)
    # Clients that a person has drained stay so.
    which='.SchedulingEligibility == "ineligible" and .LastDrain.Meta.reason == "machine failed"'
    change='{"DrainSpec": null, "MarkEligible": true}' ;;
esac

members=$(cut -f 1 | jq --raw-input . | jq --slurp .)
clients=$(call "$api/nodes")
echo "$clients" |
  jq --raw-output --argjson members "$members" ".[] | select((.Name | IN(\$members[])) and $which) | .ID" |
  while read -r client; do
    call --output /dev/null --data "$change" "$api/node/$client/drain"
  done
