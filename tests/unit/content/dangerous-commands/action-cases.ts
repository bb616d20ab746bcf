/** The cases for actions that a text describes only in words. `cases.ts` explains their fields. */

const ERRORS = 'how-to/error-messages';
const JOBS = ['PMX1# pvesr run --id 100-0', 'PMX1# pvesr run --id 101-0'];

export const ACTION_CASES = [
  {
    name: 'pulling the plug for a failover test',
    places: [
      'exam/summary-and-exam#measure-downtime-and-data-loss-in-a-failover-test',
      'exam/summary-and-exam#check-yourself',
      'presenter/webinar',
      'content/cards.yaml',
      'labs/compare-worlds',
    ],
    lines: [...JOBS, '@ fault power-off PMX1', '@ wait', '@ fault power-on PMX1'],
    costs: ['data-loss', 'outage'],
    shows: ['PMX2# ha-manager status', /vm:100 \(PMX2, started\)/],
  },
  {
    name: 'pulling each cable in turn',
    places: ['labs/find-single-points'],
    lines: ['eno2', 'eno3', 'eno1'].flatMap((card) => [
      `@ fault unplug PMX1 ${card}`,
      '@ advance 3m',
      `@ fault plug PMX1 ${card}`,
      '@ advance 1m',
    ]),
    costs: ['outage'],
    shows: ['PMX1# pvecm status', /Total votes: +3/],
  },
  {
    name: 'stopping a guest that hangs',
    places: [
      `${ERRORS}#shutdown-timeout`,
      'how-to/back-up-and-restore#shut-the-guest-down',
      'how-to/unlock-guest#start-the-guest',
    ],
    lines: ['PMX1# qm stop 100', '@ advance 1m', 'PMX1# qm start 100'],
    costs: ['outage'],
    shows: ['PMX1# ha-manager status', /vm:100 \(PMX1, started\)/],
  },
  {
    name: 'deleting a snapshot that holds an ISO image',
    places: [`${ERRORS}#local-cdrom`, 'how-to/move-to-new-pool#stop-if-tied'],
    start: {
      broken: `PMX1# qm set 100 --cdrom local:iso/debian-13.1.0-amd64-netinst.iso
        PMX1# qm reboot 100
        @ advance 3m
        PMX1# qm snapshot 100 installed
        @ advance 30s
        PMX1# qm set 100 --ide2 none,media=cdrom
        PMX1# ha-manager migrate vm:100 PMX2
        @ advance 3m
        PMX1# ha-manager status
        => vm:100 (PMX1, started)`,
    },
    lines: ['PMX1# qm delsnapshot 100 installed', 'PMX1# ha-manager migrate vm:100 PMX2'],
    shows: ['PMX1# ha-manager status', /vm:100 \(PMX2, started\)/],
  },
  {
    name: 'deleting the snapshots of a replicated guest',
    places: [
      `${ERRORS}#local-snapshot`,
      `${ERRORS}#not-most-recent-snapshot`,
      'how-to/free-full-pool#stop-if-in-use',
      'from-vmware#snapshots-and-checkpoints',
      'zfs-limits/utilisation#get-the-space-back',
      'zfs-limits/utilisation#check-yourself',
      'labs/drills/migration',
    ],
    start: { broken: 'PMX1# qm snapshot 100 older\nPMX1# qm snapshot 100 newer\n@ advance 6m' },
    lines: ['PMX1# qm delsnapshot 100 newer'],
    shows: ['PMX1# pvesr status --guest 100', / 0 +OK$/m],
  },
  {
    name: 'wiping a disk that was used before',
    places: [
      'how-to/build-cluster#create-the-pools',
      'how-to/grow-pool#stop-if-used',
      'how-to/grow-pool#stop-if-second-used',
      'how-to/move-to-new-pool#create-the-pool-again',
      'how-to/replace-boot-disk#stop-if-used',
      'how-to/replace-data-disk#stop-if-used',
    ],
    start: { broken: 'PMX1# zpool create old sdc; zpool export old' },
    lines: ['PMX1# wipefs -a /dev/sdc1 /dev/sdc', 'PMX1# zpool attach -w tank sda sdc'],
    shows: ['PMX1# zpool status tank', /sdc +ONLINE/],
  },
  {
    name: 'replacing a disk of a mirror',
    places: [
      'zfs/checksums#a-scrub-checks-what-nobody-reads',
      'content/i18n/my-cluster-fixes#fix.spareInUse',
      'labs/heal-bit-rot',
      'labs/build-dual-node',
    ],
    lines: ['@ fault pull-disk PMX1 sdb', 'PMX1# zpool replace -w tank sdb sdc'],
    shows: ['PMX1# zpool status -x', /all pools are healthy/],
  },
];
