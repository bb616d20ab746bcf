/** Manual pages for subcommands and daemons, which have no program of the same name. */
import type { ManualPage } from './page.ts';

export const topicPages: Readonly<Record<string, ManualPage>> = {
  'corosync-qdevice': {
    section: 8,
    brief: 'provide a vote from a host outside the cluster',
    synopsis: ['[-dfh] [-S OPTION=VALUE]'],
    description: [
      'Runs on every node and asks corosync-qnetd on another host whether that host votes for the partition this node is in. Its settings are in corosync.conf, section quorum.device.',
      'With the algorithm ffsplit exactly one partition gets the vote: the one with more nodes. When two are of the same size, a partition that had the vote before is preferred; if that does not decide either, the tie breaker does. It is the node with the lowest id, unless tie_breaker says otherwise. Nothing is left to chance.',
      'With lms the last node standing keeps a majority, however many others are gone.',
      'The QDevice only provides a vote. The programs that use quorum decide what happens in a partition without it.',
    ],
    seeAlso: ['corosync-qdevice-tool(8)', 'corosync-qnetd-tool(8)', 'pvecm(1)'],
  },
  'zpool-attach': {
    section: 8,
    brief: 'attach a disk to a mirror, or to a raidz group',
    synopsis: ['[-fsw] [-o PROPERTY=VALUE] POOL DEVICE NEW-DEVICE'],
    description: [
      'DEVICE is a disk: the two become a mirror, or the mirror that it belongs to gets one more member. Existing data is copied at once, and the pool size does not change.',
      'DEVICE is a raidz group, named as zpool status names it (raidz1-0): from OpenZFS 2.3 on the group gets one disk wider. The data is spread over all of its disks while the pool is in use. The group keeps its parity, and there is no way back.',
      'Data written before keeps the ratio of data to parity that it was written with, until you run zfs rewrite.',
      'To add a new top-level vdev, use zpool add.',
    ],
    options: [
      ['-w', 'Wait until the data is copied or spread.'],
      ['-f', 'Use NEW-DEVICE even if it seems to be in use.'],
      ['-s', 'Rebuild a mirror sequentially. Not for raidz.'],
    ],
    examples: [
      ['zpool attach tank sda sdb', 'Make a mirror of a single disk.'],
      ['zpool attach tank raidz1-0 sdd', 'Make a raidz group one disk wider.'],
    ],
    seeAlso: ['zpool(8)', 'zpool-remove(8)'],
  },
  'zpool-remove': {
    section: 8,
    brief: 'remove vdevs from a pool',
    synopsis: ['[-npw] POOL DEVICE...', '-s POOL'],
    description: [
      'Hot spares, caches and logs can always be removed. A single disk or a mirror that holds data can be removed if the remaining vdevs have enough space: the data is moved there first.',
      'A raidz or draid group can never be removed, and neither can any other data vdev in a pool that has one. All vdevs must have the same sector size.',
      'To take one disk out of a mirror, use zpool detach.',
    ],
    options: [
      ['-n', 'Only show how much memory the table of moved blocks would take.'],
      ['-w', 'Wait until the data is moved.'],
      ['-s', 'Stop a removal that is under way.'],
    ],
    examples: [['zpool remove -w tank mirror-1', 'Remove the second mirror and wait until it is done.']],
    seeAlso: ['zpool(8)', 'zpool-attach(8)'],
  },
};
