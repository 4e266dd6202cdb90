# Part of fetch: Debian packages, which are unpacked into the cache with their dependencies instead of being installed.
# shellcheck shell=bash disable=SC2154,SC2016 # the variables are defined in fetch, or expand in the wrapper scripts

has_apt() { { command -v apt-get && command -v dpkg-deb; } >/dev/null || because "there is no apt-get here for Debian's packages"; }

# apt_get ARGUMENT...: runs in $work/deb. As root, apt would download as a user who cannot write there, so its sandbox is disabled.
apt_get() {
  [[ ! -d $work/apt ]] || set -- -o "Dir::State::lists=$work/apt/lists" -o "Dir::Cache=$work/apt/cache" "$@"
  mkdir -p "$work/deb" && cd "$work/deb" && exec apt-get -q -o APT::Sandbox::User=root "$@"
}

# fresh_apt_lists: downloads current package lists into $work, which does not need root.
fresh_apt_lists() {
  mkdir -p "$work/apt/lists/partial" "$work/apt/cache/archives/partial" || return 1
  attempt "apt-get update" apt_get update || because "apt-get update failed ($(last_line))"
}

# try_apt ARGUMENT...: runs apt-get, and retries with fresh package lists if it fails.
try_apt() {
  has_apt || return 1
  attempt apt-get apt_get "$@" && return 0
  fresh_apt_lists || return 1
  attempt apt-get apt_get "$@" || because "apt-get $* failed ($(last_line))"
}

# unpack_packages PACKAGE...: unpacks exactly these packages into $work/out/root.
unpack_packages() {
  local file
  has_apt || return 1
  say "fetch: downloading Debian packages ($#)"
  try_apt download "$@" && mkdir -p "$work/out/root" || return 1
  for file in "$work/deb"/*.deb; do
    dpkg-deb -x "$file" "$work/out/root" || because "${file##*/} cannot be unpacked" || return 1
  done
}

# unpack_with_dependencies ARGUMENT...: unpacks every package that apt-get install would install.
unpack_with_dependencies() {
  local word package packages=()
  try_apt -s install --no-install-recommends "$@" || return 1
  while read -r word package _; do
    [[ $word != Inst ]] || packages+=("$package")
  done <"$work/log"
  unpack_packages "${packages[@]}"
}

# unpack_system PACKAGE...: unpacks Debian's essential packages and these, regardless of what this machine has installed.
unpack_system() { unpack_with_dependencies -o Dir::State::status=/dev/null '?essential' "$@"; }

# extract PATH...: keeps only these files of the unpacked /usr, directly in $work/out.
extract() {
  local file
  for file in "$@"; do
    mv "$work/out/root/usr/$file" "$work/out/" || because "Debian's packages contain no /usr/$file" || return 1
  done
  rm -rf "$work/out/root"
}

unpack_containerd() {
  unpack_packages containerd runc containernetworking-plugins &&
    extract bin/containerd bin/containerd-shim-runc-v2 bin/ctr sbin/runc lib/cni &&
    runs "$work/out/containerd" containerd --version && runs "$work/out/runc" runc --version
}

old_serf() {
  open_cache || return 1
  cached "serf-$OLD_SERF" "$cache/serf-$OLD_SERF-$platform" serf unpack_old_serf ||
    unavailable "serf $OLD_SERF" "Debian 12 has it as the package serf: run this there, or skip the mixed-version tests" || return 1
  echo "serf-$OLD_SERF=$cache/serf-$OLD_SERF-$platform/serf"
}

unpack_old_serf() {
  local version
  unpack_packages serf || return 1
  version=$(dpkg-deb -f "$work/deb"/serf_*.deb Version) || return 1
  [[ $version == "$OLD_SERF".* ]] || because "Debian's package serf has version $version, not $OLD_SERF" || return 1
  extract bin/serf && serf_runs "$work/out/serf"
}

debian_tool() {
  local entry
  open_cache || return 1
  entry=$cache/$1-debian-$platform-$(cache_key debian.sh)
  cached "$1" "$entry" "$1" unpack_tool "$1" || unavailable "$1" "Install $1" || return 1
  echo "$1=$entry/$1"
}

unpack_tool() {
  local package=$1 prints=$1 flag=--version
  case $1 in
    tmux) flag=-V ;;
    nft) package=nftables ;;
    chromedriver) package=chromium-driver prints=ChromeDriver ;;
    registry) package=docker-registry ;;
    postgres) package=postgresql ;;
  esac
  unpack_with_dependencies "$package" && "wrap_$1" && runs "$work/out/$1" "$prints" "$flag"
}

# wrap NAME LINE...: writes a script that runs the unpacked program with its own libraries.
# The PulseAudio libraries, which Chromium needs, would otherwise look for each other at an absolute path.
wrap() {
  local name=$1
  shift
  printf '%s\n' '#!/bin/sh' 'root=$(cd "$(dirname "$0")" && pwd)/root' \
    'for directory in "$root"/usr/lib/*-linux-gnu/pulseaudio "$root"/usr/lib/*-linux-gnu "$root"/lib/*-linux-gnu; do' \
    '  LD_LIBRARY_PATH=$directory${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}' 'done' 'export LD_LIBRARY_PATH' "$@" >"$work/out/$name" &&
    chmod +x "$work/out/$name"
}

wrap_tmux() { wrap tmux 'exec "$root/usr/bin/tmux" "$@"'; }

wrap_nft() { wrap nft 'exec "$root/usr/sbin/nft" "$@"'; }

wrap_registry() { wrap registry 'exec "$root/usr/bin/docker-registry" "$@"'; }

wrap_postgres() {
  wrap postgres 'exec "$root"/usr/lib/postgresql/*/bin/postgres "$@"' && wrap initdb 'exec "$root"/usr/lib/postgresql/*/bin/initdb "$@"'
}

wrap_prometheus() {
  wrap prometheus 'exec "$root/usr/bin/prometheus" "$@"' && wrap promtool 'exec "$root/usr/bin/promtool" "$@"'
}

# Chromium finds its fonts through these variables.
wrap_chromedriver() {
  wrap chromium 'export XDG_DATA_HOME="$root/usr/share"' '[ ! -d "$root/etc/fonts" ] || export FONTCONFIG_PATH="$root/etc/fonts"' \
    'exec "$root/usr/lib/chromium/chromium" "$@"' &&
    runs "$work/out/chromium" Chromium --version &&
    wrap chromedriver 'exec "$root/usr/lib/chromium/chromedriver" "$@"'
}

# Zsh reads the paths of its modules and functions from .zshenv, not from environment variables.
wrap_zsh() {
  printf '%s\n' 'module_path=("$ZDOTDIR"/root/usr/lib/*-linux-gnu/zsh/*(N))' \
    'fpath=("$ZDOTDIR"/root/usr/share/zsh/functions/**/*(/N) $fpath)' >"$work/out/.zshenv" &&
    wrap zsh 'ZDOTDIR=${root%/root} exec "$root/bin/zsh" "$@"'
}

# Fish finds its files only if etc/ is a sibling of bin/, which is not the case in Debian.
wrap_fish() { ln -s ../etc "$work/out/root/usr/etc" && wrap fish 'exec "$root/usr/bin/fish" "$@"'; }

# Buildah re-executes itself without LD_LIBRARY_PATH. Its libraries are therefore mounted over the system's, in a private mount
# namespace. This needs root.
wrap_buildah() {
  wrap buildah 'libraries=/usr/lib/$(uname -m)-linux-gnu' 'mkdir -p "$root$libraries" "$root${libraries#/usr}"' \
    'exec unshare --mount sh -ec '\''mount -t overlay overlay -o "lowerdir=$1:$0$1:$0${1#/usr}" "$1"; shift; exec "$0/usr/bin/buildah" "$@"'\'' "$root" "$libraries" "$@"'
}

# build_base: a minimal system on which a JDK can build the images. It is refreshed after a week, to get security updates.
build_base() {
  local entry
  open_cache || return 1
  entry=$cache/build-base-$platform
  if ! is_fresh "$entry" && ! refresh_build_base "$entry"; then
    [[ -d $entry ]] || unavailable build-base "Run this on Debian or Ubuntu" || return 1
    say "build-base: older than a week, and cannot be refreshed: $why"
  fi
  echo "build-base=$entry/root"
}

is_fresh() { [[ -n $(find "$1" -maxdepth 0 -mtime -7 2>/dev/null) ]]; }

refresh_build_base() {
  local file
  has_apt && begin build-base || return 1
  is_fresh "$1" && return 0
  # The machine's package lists may name outdated versions.
  fresh_apt_lists && unpack_system binutils && mkdir -p "$work/out/root/var/lib/dpkg" || return 1
  for file in "$work/deb"/*.deb; do
    dpkg-deb -f "$file" && printf 'Status: install ok installed\n\n'
  done >"$work/out/root/var/lib/dpkg/status"
  keep "$1"
}

# new_debian: a fresh Debian for tests of what Kserf needs from a machine. The nginx packages are downloaded, but not unpacked.
new_debian() {
  local entry
  open_cache || return 1
  entry=$cache/debian-with-python-and-nginx-$platform
  cached new-debian "$entry" root unpack_new_debian || unavailable new-debian "Run this on Debian" || return 1
  echo "new-debian=$entry/root"
}

unpack_new_debian() {
  unpack_system curl python3 systemd-sysv && try_apt download nginx nginx-common &&
    mv "$work/deb"/nginx*.deb "$work/out/root/var/cache/apt/archives/"
}
