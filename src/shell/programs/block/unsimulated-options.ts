/**
 * The options, subcommands and columns of the real block device tools that the simulator lacks, keyed by program.
 * Each list is in the format of `expandNames`.
 */

export const UNSIMULATED = {
  blkid: `
    -DHOSVdhiu --cache-file --garbage-collect --help --hint --info --label --list-filesystems --list-one
    --match-tag --match-token --match-types --no-encoding --no-part-details --offset --output --probe
    --size --usages --uuid --version`,
  blockdev: `
    -Vh --getdiscardzeroes --getmaxsect --help --setbsz --setfra --setra --setro --setrw --version`,
  fdisk: `
    -BCHLSVWbchnostuwx --color --compatibility --cylinders --getsz --heads --help --list-details --lock
    --noauto-pt --output --protect-boot --sector-size --sectors --type --units --version --wipe
    --wipe-partitions`,
  lsblk: `
    -ADEMNQTVhstvwxyz --dedup --discard --filter --help --inverse --merge --noempty --nvme --shell
    --sort --sysroot --topology --tree --version --virtio --width --zoned ALIGNMENT DAX
    DISC-{ALN,GRAN,MAX,ZERO} DISK-SEQ FS{AVAIL,ROOTS,SIZE,USE%,USED,VER} GROUP HCTL HOTPLUG ID ID-LINK
    KNAME MAJ MIN MIN-IO MODE MQ OPT-IO OWNER PART{FLAGS,N,TYPE,TYPENAME} PKNAME PT{TYPE,UUID} RA RAND
    REV RQ-SIZE SCHED START STATE SUBSYSTEMS TRAN VENDOR WSAME WWN ZONE*`,
  mkfs: '-CDGJMScdegjlortz',
  sgdisk: `
    -?ABCOTbhjklm --adjust-main-table --attributes --backup --byte-swap-name --gpttombr --help --hybrid
    --load-backup --move-backup-table --move-main-table --print-mbr --recompute-chs --transform-bsd
    --usage`,
  smartctl: `
    -BCFPSTVXbcfghjnoqrsv --abort --badsum --capabilities --captive --copyright --drivedb --firmwarebug
    --format --get --help --identify --json --license --quietmode --nocheck --offlineauto --presets --report
    --saveauto --scan-open --set --smart --tolerance --usage --vendorattribute --version`,
  swapon: `
    -LUVdefhopv --discard --fixpgsz --help --ifexists --options --output-all --priority --raw --verbose
    --version`,
  udevadm: `
    -ENPRSVabcdeghnpqrstuvwxy --action --attr-match --attribute-walk --dry-run --export --export-db
    --help --path --property --property-match --reload --reload-rules --root --settle --subsystem-match
    --sysname-match --tree --type --value --verbose --version cat control hwdb lock monitor test
    test-builtin verify wait`,
  wipefs: '-JOVbhp --backup --help --json --lock --output --parsable --version',
};
