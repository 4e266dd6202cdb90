# Part of fetch: programs that are built from the pinned Go modules.
# shellcheck shell=bash disable=SC2154 # the variables are defined in fetch

has_go() {
  local version
  command -v go >/dev/null || because "Go 1.$GO_AT_LEAST or newer is not installed" || return 1
  version=$(cd / && GOTOOLCHAIN=local go env GOVERSION 2>/dev/null) || version='a broken go'
  [[ $version =~ go1\.([0-9]+) && ${BASH_REMATCH[1]} -ge $GO_AT_LEAST || $version =~ go[2-9] ]] ||
    because "Go 1.$GO_AT_LEAST or newer is needed and $version is installed"
}

# go_advice: prints what the user can do to make a Go build succeed.
go_advice() {
  if [[ $why == *"dial tcp"* ]]; then
    echo "Check the network connection and GOPROXY"
  elif [[ $why == *"go build of"* ]]; then
    echo "Fix the error of the Go build (its output is above)"
  else
    echo "Install Go 1.$GO_AT_LEAST or newer"
  fi
}

# compile MODULE OUTPUT PACKAGE...: uses the user's proxy and caches, but no setting that would change the result.
compile() {
  local module=$1 output=$2
  shift 2
  cd "$here/$module" || exit
  # -buildvcs=false: this repository's commit is unrelated to these programs, and Git fails in another user's checkout.
  exec env -u GOOS -u GOARCH GO111MODULE=on GOWORK=off GOTOOLCHAIN=local GOFLAGS='-mod=readonly -buildvcs=false' CGO_ENABLED=0 \
    go build -trimpath -ldflags '-s -w' -o "$output" "$@"
}

# go_build WHAT MODULE OUTPUT PACKAGE...
go_build() {
  local what=$1
  shift
  has_go || return 1
  say "$what: building with Go"
  attempt "$what" compile "$@" && return 0
  # A network error fits on one line, but the user needs more context for a compiler error.
  [[ $(last_line) == *"dial tcp"* ]] || tail -n 10 "$work/log" >&2
  because "go build of $what failed ($(last_line))"
}

# go_tool NAME PACKAGE: builds the version that release-tools pins. Without Go, a program on the PATH is used instead.
go_tool() {
  local entry
  if ! has_go && on_path "$1"; then return 0; fi
  open_cache || return 1
  entry=$cache/$1-go-$platform-$(cache_key release-tools/go.mod)
  why=
  cached "$1" "$entry" "$1" build_go_tool "$@" || unavailable "$1" "Install $1" || return 1
  echo "$1=$entry/$1"
}

build_go_tool() { go_build "$1" release-tools "$work/out/$1" "$2"; }

coredns() {
  local entry
  open_cache || return 1
  entry=$cache/coredns-$platform-$(cache_key coredns/go.mod coredns/main.go)
  cached coredns "$entry" coredns build_coredns || unavailable "coredns $COREDNS" "$(go_advice)" || return 1
  echo "coredns=$entry/coredns"
}

build_coredns() { go_build "coredns $COREDNS" coredns "$work/out/coredns" . && runs "$work/out/coredns" "CoreDNS-$COREDNS" -version; }

nats() {
  local entry
  open_cache || return 1
  entry=$cache/nats-$platform-$(cache_key nats/go.mod nats/main.go)
  cached nats "$entry" nats-server build_nats || unavailable "nats $NATS" "$(go_advice)" || return 1
  echo "nats=$entry"
}

build_nats() {
  go_build nats-client nats "$work/out/nats-client" . &&
    go_build "nats-server $NATS" nats "$work/out/nats-server" github.com/nats-io/nats-server/v2 &&
    runs "$work/out/nats-server" "$NATS" --version
}

serf() {
  local file
  if [[ -n ${KSERF_SERF:-} ]]; then
    file=$(absolute "$KSERF_SERF")
    is_program "$file" || because "KSERF_SERF=$KSERF_SERF is not a program" || unavailable serf "Set it to a serf binary, or unset it" || return 1
  elif ! open_cache; then
    return 1
  elif cached serf "$cache/serf-$SERF-$platform" serf build_serf; then
    file=$cache/serf-$SERF-$platform/serf
  else
    unavailable "serf $SERF" "$(go_advice), or set KSERF_SERF to a serf binary" || return 1
  fi
  echo "serf=$(absolute "$file")"
}

build_serf() { go_build "serf $SERF" serf "$work/out/serf" github.com/hashicorp/serf/cmd/serf && serf_runs "$work/out/serf"; }

# serf releases report an older version (0.11.0 prints 0.10.2-dev), so this checks only that the program is serf.
serf_runs() { runs "$1" "Agent Protocol" version; }
