# Part of fetch: small programs from Debian, unpacked into the cache with their dependencies and not installed.
# shellcheck shell=bash disable=SC2154 # fetch's variables

# tool NAME SOURCE: the one on the PATH, else the cache's, else Debian's. If SOURCE is go and Go is installed, the version pinned here.
tool() {
  local name=$1 source=$2 recipe home file
  why=
  if { [[ $source != go ]] || ! has_go; } && file=$(type -P "$name"); then
    say "$name: from the PATH, $file"
    echo "$name=$(absolute "$file")"
    return 0
  fi
  open_cache || return 1
  recipe=debian.sh
  [[ $source != go ]] || recipe=release-tools/go.mod
  home=$cache/$name-$source-$platform-$(short_sum <"$here/$recipe")
  if ! is_program "$home/$name" && ! "fill_${source}_tool" "$name" "$home"; then
    say "$name: unavailable: $why. Install $name"
    return 1
  fi
  say "$name: from cache $home"
  echo "$name=$home/$name"
}

fill_debian_tool() {
  local name=$1 home=$2
  if ! command -v apt-get >/dev/null || ! command -v dpkg-deb >/dev/null; then
    why=$(add_reason "it is not on the PATH, and there is no apt-get here for Debian's package")
    return 1
  fi
  begin "$name" || return 1
  is_program "$home/$name" || { unpack_debian_tool "$name" && "wrap_$name" && runs "$work/out/$name" "$(printed_name "$name")" "$(version_flag "$name")" && keep "$home"; }
}

printed_name() { if [[ $1 == chromedriver ]]; then echo ChromeDriver; else echo "$1"; fi; }
version_flag() { if [[ $1 == tmux ]]; then echo -V; else echo --version; fi; }

# unpack_debian_tool NAME: the package, and those of its dependencies that this machine lacks.
unpack_debian_tool() {
  say "$1: downloading Debian's package and its dependencies (some MB)"
  unpack_installed "$1" apt_needs "$(package_of "$1")"
}

# unpack_installed WHAT COMMAND...: unpacks all packages that COMMAND, a simulation of apt-get install, lists.
unpack_installed() {
  local what=$1 word package packages=()
  if ! attempt "$@"; then
    fresh_apt_lists || return 1
    attempt "$@" || { why=$(add_reason "apt-get finds no $what ($(last_line))") && return 1; }
  fi
  while read -r word package _; do
    [[ $word != Inst ]] || packages+=("$package")
  done <"$work/log"
  unpack_packages "$what" "${packages[@]}"
}

# unpack_packages WHAT PACKAGE...: unpacks them into $work/out/root.
unpack_packages() {
  local what=$1 file
  shift
  mkdir -p "$work/deb" "$work/out/root" || return 1
  if ! attempt "$what" apt_download "$@" && { ! fresh_apt_lists || ! attempt "$what" apt_download "$@"; }; then
    why=$(add_reason "apt-get download $* failed ($(last_line))")
    return 1
  fi
  for file in "$work/deb"/*.deb; do
    dpkg-deb -x "$file" "$work/out/root" || { why=$(add_reason "${file##*/} cannot be unpacked") && return 1; }
  done
}

package_of() {
  case $1 in
    nft) echo nftables ;;
    chromedriver) echo chromium-driver ;;
    registry) echo docker-registry ;;
    *) echo "$1" ;;
  esac
}

apt_needs() { exec apt-get -q -s "${apt_options[@]}" install --no-install-recommends "$1"; }

# wrap NAME LINE...: writes a script that runs the unpacked program with its own libraries. PulseAudio's, which Chromium needs, look for
# each other by an absolute path.
wrap() {
  local name=$1
  shift
  # shellcheck disable=SC2016 # for the script that is written
  printf '%s\n' '#!/bin/sh' 'root=$(cd "$(dirname "$0")" && pwd)/root' \
    'for folder in "$root"/usr/lib/*-linux-gnu/pulseaudio "$root"/usr/lib/*-linux-gnu "$root"/lib/*-linux-gnu; do' \
    '  LD_LIBRARY_PATH=$folder${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}' 'done' 'export LD_LIBRARY_PATH' "$@" >"$work/out/$name" &&
    chmod +x "$work/out/$name"
}

# shellcheck disable=SC2016
wrap_tmux() { wrap tmux 'exec "$root/usr/bin/tmux" "$@"'; }

# shellcheck disable=SC2016
wrap_nft() { wrap nft 'exec "$root/usr/sbin/nft" "$@"'; }

# With promtool beside it.
# shellcheck disable=SC2016
wrap_prometheus() {
  wrap prometheus 'exec "$root/usr/bin/prometheus" "$@"' && wrap promtool 'exec "$root/usr/bin/promtool" "$@"'
}

# With its browser beside it, which finds fonts by these variables.
# shellcheck disable=SC2016
wrap_chromedriver() {
  wrap chromium 'export XDG_DATA_HOME="$root/usr/share"' '[ ! -d "$root/etc/fonts" ] || export FONTCONFIG_PATH="$root/etc/fonts"' \
    'exec "$root/usr/lib/chromium/chromium" "$@"' &&
    runs "$work/out/chromium" Chromium --version &&
    wrap chromedriver 'exec "$root/usr/lib/chromium/chromedriver" "$@"'
}

# shellcheck disable=SC2016
wrap_registry() { wrap registry 'exec "$root/usr/bin/docker-registry" "$@"'; }

# Zsh reads the paths of its modules and functions from .zshenv, not from environment variables.
# shellcheck disable=SC2016
wrap_zsh() {
  printf '%s\n' 'module_path=("$ZDOTDIR"/root/usr/lib/*-linux-gnu/zsh/*(N))' \
    'fpath=("$ZDOTDIR"/root/usr/share/zsh/functions/**/*(/N) $fpath)' >"$work/out/.zshenv" &&
    wrap zsh 'ZDOTDIR=${root%/root} exec "$root/bin/zsh" "$@"'
}

# Fish finds its files beside itself only if etc/ is a sibling of bin/. In Debian it is not.
# shellcheck disable=SC2016
wrap_fish() { ln -s ../etc "$work/out/root/usr/etc" && wrap fish 'exec "$root/usr/bin/fish" "$@"'; }

# Buildah starts itself again without LD_LIBRARY_PATH. So its libraries are mounted over those of the system, for its processes only. This needs root.
# shellcheck disable=SC2016
wrap_buildah() {
  wrap buildah 'libraries=/usr/lib/$(uname -m)-linux-gnu' 'mkdir -p "$root$libraries" "$root${libraries#/usr}"' \
    'exec unshare --mount sh -ec '\''mount -t overlay overlay -o "lowerdir=$1:$0$1:$0${1#/usr}" "$1"; shift; exec "$0/usr/bin/buildah" "$@"'\'' "$root" "$libraries" "$@"'
}

# build_base: the files of a minimal system on which a JDK can build the images. Packages older than a week may lack a security update.
build_base() {
  local home
  why=
  open_cache || return 1
  home=$cache/build-base-$platform
  if [[ -z $(find "$home" -maxdepth 0 -mtime -7 2>/dev/null) ]] && ! fill_build_base "$home"; then
    if [[ ! -d $home ]]; then
      say "build-base: unavailable: $why. Run this on Debian or Ubuntu"
      return 1
    fi
    say "build-base: older than a week, and no newer one is available: $why"
  fi
  echo "build-base=$home/root"
}

fill_build_base() {
  local home=$1 file
  if ! command -v apt-get >/dev/null || ! command -v dpkg-deb >/dev/null; then
    why=$(add_reason "there is no apt-get here for Debian's packages")
    return 1
  fi
  begin build-base || return 1
  [[ -z $(find "$home" -maxdepth 0 -mtime -7 2>/dev/null) ]] || return 0
  say "build-base: downloading Debian's essential packages and binutils"
  # With fresh lists, as old ones name outdated versions.
  fresh_apt_lists && unpack_installed build-base apt_build_base || return 1
  mkdir -p "$work/out/root/var/lib/dpkg" || return 1
  for file in "$work/deb"/*.deb; do
    dpkg-deb -f "$file" && printf 'Status: install ok installed\n\n'
  done >"$work/out/root/var/lib/dpkg/status"
  keep "$home"
}

apt_build_base() { exec apt-get -q -s "${apt_options[@]}" -o Dir::State::status=/dev/null install --no-install-recommends '?essential' binutils; }

# new_debian: the files of a newly installed Debian with curl, Python and systemd, for tests of what Kserf needs from a machine. The packages of
# nginx are there, too, not installed.
new_debian() {
  local home
  why=
  open_cache || return 1
  home=$cache/debian-with-python-and-nginx-$platform
  if [[ ! -d $home ]] && ! fill_new_debian "$home"; then
    say "new-debian: unavailable: $why. Run this on Debian"
    return 1
  fi
  echo "new-debian=$home/root"
}

fill_new_debian() {
  local home=$1
  if ! command -v apt-get >/dev/null || ! command -v dpkg-deb >/dev/null; then
    why=$(add_reason "there is no apt-get here for Debian's packages")
    return 1
  fi
  begin new-debian || return 1
  [[ ! -d $home ]] || return 0
  say "new-debian: downloading Debian's essential packages, curl, Python and systemd"
  unpack_installed new-debian apt_new_machine || return 1
  attempt nginx apt_download nginx nginx-common || { why=$(add_reason "apt-get download of nginx failed ($(last_line))") && return 1; }
  mv "$work/deb"/nginx*.deb "$work/out/root/var/cache/apt/archives/" && keep "$home"
}

apt_new_machine() { exec apt-get -q -s "${apt_options[@]}" -o Dir::State::status=/dev/null install --no-install-recommends '?essential' curl python3 systemd-sysv; }
