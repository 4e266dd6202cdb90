# Part of fetch: the cache. A run holds at most one lock, one temporary directory and one child process at a time.
# shellcheck shell=bash disable=SC2154 # the variables are defined in fetch

cache=
work=
child=
held_lock_directory=

# open_cache: sets $cache, and checks that the directory is writable.
open_cache() {
  local root=${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}
  cache=$(absolute "$root")/kserf
  if [[ -z $root ]] || ! mkdir -p "$cache" 2>/dev/null || [[ ! -w $cache ]]; then
    say "fetch: there is no writable cache${root:+ in $cache}: set XDG_CACHE_HOME to a writable directory"
    return 1
  fi
}

# cached NAME ENTRY FILE COMMAND...: ensures that the cache directory ENTRY contains FILE. If it does not, COMMAND must fill $work/out.
cached() {
  local name=$1 entry=$2 file=$3 started_at=$SECONDS
  shift 3
  [[ -x $entry/$file ]] || begin "$name" || return 1
  # Another run may have filled the entry while this run waited for the lock.
  [[ ! -x $entry/$file ]] || return 0
  "$@" && keep "$entry" && say "$name: ready after $((SECONDS - started_at)) s"
}

# on_path NAME: prints the result line if the program is on the PATH.
on_path() {
  local file
  file=$(type -P "$1") || return 1
  echo "$1=$(absolute "$file")"
}

# begin NAME: takes the lock for NAME, and creates the temporary directory $work on the cache's file system.
begin() {
  release
  lock "$1" || return 1
  # This run holds the lock, so other temporary directories for this name were left by killed runs.
  rm -rf "$cache/.partial-$1".* 2>/dev/null || true
  { work=$(mktemp -d "$cache/.partial-$1.XXXXXX") && mkdir "$work/out"; } || because "cannot write to $cache (is the disk full?)"
}

# keep ENTRY: renames $work/out to ENTRY, so that an entry is complete whenever it exists.
keep() {
  { [[ ! -e $1 ]] || mv "$1" "$work/replaced"; } && mv "$work/out" "$1" && return 0
  because "cannot create $1"
}

release() {
  if [[ -n $child ]]; then
    kill "$child" 2>/dev/null || true
    wait "$child" 2>/dev/null || true
    child=
  fi
  if [[ -n $work ]]; then
    # The killed child's own children may still be writing. The next run deletes whatever remains.
    rm -rf "$work" 2>/dev/null || true
    work=
  fi
  if [[ -n $held_lock_directory ]]; then
    rm -rf "$held_lock_directory"
    held_lock_directory=
  fi
  exec 9>&-
}

# lock NAME: the kernel releases a flock when its holder dies, so a killed run never blocks the next run.
lock() {
  local file=$cache/.lock-$1 waited=0 status
  if ! command -v flock >/dev/null; then
    lock_without_flock "$1"
    return
  fi
  exec 9>"$file" || return 1
  while true; do
    status=0
    # Each wait is short, so that this run still handles signals.
    flock -w "$((waited < 1 ? 0 : 1))" 9 || status=$?
    case $status in
      0) return 0 ;;
      1) say_waiting "$1" "$waited" ;;
      *) because "$file cannot be locked (is it on a network file system?)" || return 1 ;;
    esac
    waited=$((waited + 1))
  done
}

# macOS has no flock. There the lock is a directory, and the pid in it shows whether the holder is still running.
lock_without_flock() {
  local directory=$cache/.lock-$1.directory waited=0 holder
  until mkdir "$directory" 2>/dev/null; do
    holder=$(cat "$directory/pid" 2>/dev/null) || holder=
    # Without a pid file, the holder is about to write it, or died before it could.
    if [[ -n $holder ]] && ! kill -0 "$holder" 2>/dev/null || [[ -z $holder && $waited -ge 5 ]]; then
      rm -rf "$directory"
      continue
    fi
    say_waiting "$1" "$waited"
    sleep 1
    waited=$((waited + 1))
  done
  held_lock_directory=$directory
  echo $$ >"$directory/pid"
}

say_waiting() { (($2 % 15 != 0)) || say "$1: another run is getting it, waiting ($2 s so far)"; }

# attempt WHAT COMMAND...: runs COMMAND with its output in $work/log, and reports progress every 15 seconds.
attempt() {
  local what=$1 started_at=$SECONDS next=15 pause=0.02 status=0
  shift
  # The child must not inherit the lock, or it would keep the lock if this run is killed.
  "$@" >"$work/log" 2>&1 </dev/null 9>&- &
  child=$!
  while kill -0 "$child" 2>/dev/null; do
    sleep "$pause"
    ((SECONDS - started_at < 2)) || pause=0.2
    if ((SECONDS - started_at >= next)); then
      say "$what: still running after $((SECONDS - started_at)) s"
      next=$((next + 15))
    fi
  done
  wait "$child" || status=$?
  child=
  return "$status"
}

# last_line: prints the last non-empty line of the output of the latest attempt.
last_line() {
  local line='' last=
  while IFS= read -r line || [[ -n $line ]]; do
    [[ -z $line ]] || last=$line
  done <"$work/log"
  printf '%s\n' "${last:-no output}"
}
