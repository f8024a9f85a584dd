#!/usr/bin/env bash
# Prints the directory of a stand-in for node:26-trixie-slim. The hosts of a lab cannot download packages, so the first step of the lab's
# Dockerfile has already run in it. It has no Node.js, because the trial takes a jar that is already built.
set -euo pipefail

for file in basics settings packages; do
  # shellcheck source=/dev/null
  source "script/lab/$file.sh"
done

base=/var/cache/dockermod-lab/trial-$(cat script/lab/{in-container,packages,docker}.sh | cksum | cut -d' ' -f1)
# shellcheck disable=SC2016 # the inner shell expands them
if [[ ! -e $base ]]; then
  need_debootstrap >/dev/null
  part=$(mktemp -d "${base%/*}/part.XXXXXX")
  trap 'rm -rf --one-file-system "$part"' EXIT
  chmod 755 "$part"
  {
    debootstrap --variant=minbase trixie "$part" "${DEBIAN_MIRROR-http://deb.debian.org/debian}" &&
      printf '%s\n' force-unsafe-io 'path-exclude /usr/share/doc/*' 'path-exclude /usr/share/locale/*' >"$part/etc/dpkg/dpkg.cfg.d/slim" &&
      rm -r "$part"/var/lib/apt/lists/* && cp -r script "$part/tmp" &&
      unshare --pid --fork --mount sh -c 'mount -t proc proc "$0/proc" && exec chroot "$0" "$@"' "$part" \
        env -i PATH=/usr/bin DOCKERMOD_LAB_CONTAINED=1 /tmp/script/lab/in-container.sh install
  } >"$base.log" 2>&1 </dev/null || die_with_log "$base.log" "The base of the trial could not be made."
  mv -T "$part" "$base"
fi
echo "$base"
