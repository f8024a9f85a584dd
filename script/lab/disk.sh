# shellcheck shell=bash
# The disk of a host, for clones and snapshots: the folders of its engine, and the files that its node stores.

# Prints the names in a host's folder that belong to its disk. The lab writes the others at each start.
disk_in() {
  find "$1" -mindepth 1 -maxdepth 1 ! -name '*.log' ! -name '*.pid' ! -name '*.sock' ! -name run ! -name api ! -name config \
    ! -name templates ! -name hazelcast.yaml ! -name daemon.json ! -name containerd.toml ! -name snapshot -printf '%f\n'
}

erase_disk() {
  local name
  for name in $(disk_in "$1"); do
    rm -rf --one-file-system "${1:?}/$name"
  done
}

# Switches the host off, and leaves it as a new installation under the same name and address.
wipe_host() {
  host_off "$1"
  erase_disk "$(folder_of "$1")"
}

# Copies a disk as a hypervisor does: also that of a running host, which then looks like one after a power failure.
copy_disk() {
  local from=$1 to=$2
  mkdir -p "$to"
  erase_disk "$to"
  # tar ends with 1 if a file changes meanwhile
  { disk_in "$from" | tar --create --directory "$from" --one-file-system --xattrs --xattrs-include='*' --files-from - \
    --warning=no-file-ignored --warning=no-file-changed --warning=no-file-removed || (($? == 1)); } |
    tar --extract --directory "$to" --xattrs --xattrs-include='*'
}

# Switches the second host off, and gives it a copy of the first one's disk. Its engine gets a new id, unless --same-engine is given.
clone_host() {
  local from to
  from=$(folder_of "$1")
  to=$(folder_of "$2")
  host_off "$2"
  copy_disk "$from" "$to"
  # on real hosts, the folders have the same path
  find "$to/docker/containers" -name '*.json' -exec sed -i "s|$from/|$to/|g" {} +
  [[ ${3-} == --same-engine ]] || rm -f "$to/docker/engine-id" "$to/key.json"
}

snapshot_host() {
  copy_disk "$(folder_of "$1")" "$(folder_of "$1")/snapshot"
}

rollback_host() {
  local folder
  folder=$(folder_of "$1")
  [[ -d $folder/snapshot ]] || die "$1 has no snapshot: run script/cluster snapshot-host $1 first."
  host_off "$1"
  copy_disk "$folder/snapshot" "$folder"
}
