# shellcheck shell=sh disable=SC2012,SC2034,SC2154,SC3013,SC3045,SC3067 # the launcher shares its variables; dash, bash and BusyBox have all this
# Java's AOT cache for the command on a laptop, with Linux or macOS. script/dockermod and the downloaded command both use it.

# use_cache copy|extract JAVA-OPTION... changes $jar and $faster if there is a cache for $jar and $java. Otherwise, it starts to make
# one in the background. Each build has its own folder, because Java 25 would run cached classes even with another jar.
use_cache() {
  # Java refuses an AOT cache beside these options.
  case "$JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS" in *-Xshare:* | *SharedArchiveFile* | *ClassList*) return ;; esac
  # With sudo, the home folder can be another user's.
  [ -n "$XDG_CACHE_HOME" ] || [ -O "$HOME" ] || return
  caches=${XDG_CACHE_HOME:-$HOME/.cache}/dockermod
  case $caches in *:* | [!/]*) return ;; esac
  program=$(command -v "$java") || return
  build=$(stat -L -c '%i %s %z' "$jar" "$program" || stat -L -f '%i %z %Fc' "$jar" "$program") || return
  build=$(echo "$build" | cksum) || return
  cache=$caches/command-${build%% *}
  if is_whole; then
    jar=$cache/jar/dockermod.jar faster=-XX:AOTCache=$cache/command.aot
  elif [ -z "$CI" ]; then
    # exec leaves no copy of a pipe open, for which the caller would wait.
    (exec </dev/null >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&- && make_cache "$@" &)
  fi
}

# shellcheck disable=SC2094 # it only reads the list
is_whole() {
  [ -O "$caches" ] && [ -O "$cache" ] && [ -s "$cache/files" ] || return
  while read -r file; do
    [ -s "$cache/$file" ] && [ ! "$cache/$file" -nt "$cache/files" ] || return
  done <"$cache/files"
}

make_cache() {
  umask 077
  trap '' HUP
  ulimit -t 300
  mkdir -p "$caches" && [ -O "$caches" ] || return
  # The folder is the lock. After a failure, it puts off the next attempt for an hour.
  find "$cache" -prune -mmin +60 -exec rm -rf {} +
  mkdir "$cache" "$cache/jar" || return
  ls -dt "$caches"/command-* | tail -n +4 | while read -r old; do rm -rf "$old"; done
  if [ "$1" = copy ]; then
    cp "$jar" "$cache/jar/dockermod.jar"
  else
    nice "$java" -XX:TieredStopAtLevel=1 -Djarmode=tools -jar "$jar" extract --destination "$cache/jar"
  fi || return
  shift
  # The path of a socket must be short.
  sockets=$(mktemp -d /tmp/dockermod-XXXXXXXX) || return
  set -- env -i PATH="$PATH" HOME="$HOME" LC_CTYPE="${LC_CTYPE:-$LANG}" nice "$java" "$@"
  # Some JVMs write a cache that they cannot read.
  cd "$cache" && "$@" -XX:AOTCacheOutput=command.aot -Ddockermod.training="$sockets/socket" -jar "$cache/jar/dockermod.jar" >log 2>&1 &&
    "$@" -XX:AOTMode=on -XX:AOTCache=command.aot -jar "$cache/jar/dockermod.jar" version >>log 2>&1 &&
    find command.aot jar -type f >files.part && mv files.part files
  rm -rf "$sockets"
}
