/** Masks what varies in the output of disks, pools, guests, replication and backups. An empty mask drops the match. */

const ANY = /./;
/** Commands that copy a guest's data, or show the log of such a copy. */
const COPY = /migrate|move|clone|vzdump|restore|pct create|pvesr run|\/replicate\/|task log/;
const SPACE = /\bzfs (?:list|get|destroy)|\bzpool (?:list|status)|\bd[fu] /;
export const SIZE = /(?<![\w-])\d+(?:\.\d+)?(?: ?[KMGT]i?B| ?B|[KMGT])\b/g;

export const STORAGE_MASKS: readonly (readonly [command: RegExp, pattern: RegExp, mask: string])[] = [
  [ANY, /(?<=ctime=|^snaptime: |--last_sync )\d{10}/g, '<time>'],
  [ANY, /(?<=creation-qemu=)[\d.]+|(?<=^smartctl )7\..*/, '<version>'],
  [ANY, /(?<=vzdumptmp)\d+/g, '<pid>'],
  [/\bzfs /, /\b\w{3} \w{3} \d\d? \d:\d\d \d{4}$/, '<date>'],
  [/zpool /, /\b\d{17,20}\b|(?<=hostid=)[\da-f]+/g, '<id>'],
  [/lsblk/, /(?<=^zd)\d+/, '<n>'],
  [/proxmox-boot-tool/, /\b[\dA-F]{4}-[\dA-F]{4}\b/g, '<volume id>'],
  // Printed while a daemon happens to hold the lock. A timeout has a line of its own.
  [/\b(?:pvesr|qm|pct) /, /^trying to acquire lock\.\.\.$|^OK$/, ''],
  // Perl prints these fields and options in random order.
  [COPY, /(?<=pvesr set-state \d+ ).*|(?<=starting new backup job: vzdump ).*/, '<fields>'],

  // How many progress lines appear depends on the speed.
  [COPY, /^(?:mirror-\w+: |drive-\w+: )?transferred .*%\).*|^.*migration active, transferred .*/, ''],
  [COPY, /^INFO: \d+% \(.*|^progress \d+% .*|^.*TIME SENT SNAPSHOT .*|^.*<clock> [\d.]+[BKMG] \S+@\S+$/, ''],
  // The real guests' disks were almost empty. The family `zfs` compares amounts of space.
  [COPY, SIZE, '<size>'],
  [COPY, /\d+(?= (?:seconds?|ms)\b)|[\d.e+]+(?=%)|(?<=bytes(?: read| written)?:? |CFG: size: )\d+/g, '<n>'],
  [SPACE, SIZE, '<size>'],
  [/\bzpool list|\bdf /, /\d+%/g, '<share>'],
  [/pvesm list/, /(?<= backup )\d+/, '<size>'],
  // How many requests fail before a disk is faulted depends on the load.
  [/zpool status/, /(?<=FAULTED )(?!0 0 0)\S+ \S+ \S+/, '<errors>'],

  // The test machines had another system disk, other NVMe disks, and no notifications.
  [/by-id/, /^.* (?:dm-\S+|lvm-pv-\S+|nvme-(?:system|uuid|NVMe_SSD)\S*) -> .*/, ''],
  [/lsblk/, /^\W*(?:ubda|nvme2n1|pve-swap|pve-root).*/, ''],
  [/vzdump/, /^INFO: (?:notified via target|filesystem type on dumpdir is 'overlay') .*/, ''],
  [/LOG-SEC/, /(?<=^nvme.* )(?:512|1024)$/, '<sector size>'],
  // Their ISO image was empty, and their container template held only BusyBox.
  [ANY, /(?<=\.iso,media=cdrom,size=)\w+/, '<size>'],
  [ANY, /(?<=^ostype: )(?:alpine|debian)$/, '<template>'],
  [/pct create/, /^Creating SSH host key .*|^done: <hash> .*/, ''],
  // Debian's ZFS lacks this option of `zfs send`.
  [ANY, /(?<=zfs send -Rpv)U/, ''],
];
