import { embedded, inLesson, key, pressFirst, showMore, type Visit } from './visit.ts';

export const CLUSTER_VISITS: Record<string, Visit> = {
  'votes-majority': inLesson(
    [
      pressFirst('Both sides'),
      pressFirst('Cut link: PMX2 – PMX3'),
      showMore,
      key('checkbox', 'QDevice'),
      key('checkbox', 'HA resources'),
    ],
    /have quorum\. .* are reset/,
  ),
  'votes-files': embedded([pressFirst('Edit file: PMX1')], 'Version 2 of the file is on 3 of 3 nodes'),
  'votes-override': embedded([pressFirst('pvecm expected 1: PMX1')], 'PMX1 has quorum'),
  'votes-qdevice': embedded([pressFirst('Cut power: QDevice')], 'No group of nodes has the 2 votes'),
  migration: inLesson(
    [key('slider', 'Network', 'Home'), key('checkbox', 'Throttle the VM'), key('slider', 'Progress', 'End')],
    /QEMU throttles the VM/,
  ),
  'failover-fencing': inLesson(
    [pressFirst('1 minute'), pressFirst('Cut off PMX1'), key('slider', 'Lock timeout', 'Home')],
    /For 30\ss, the VM runs twice and writes conflicting data/,
  ),
  'failover-mttr': embedded([key('checkbox', 'PMX1 is the HA master')], /Use 230\ss in the calculator/),
  replication: inLesson(
    [
      pressFirst('Crash PMX1 during a run'),
      key('slider', 'Failed runs', 'End'),
      key('slider', 'Crash at', 'End'),
    ],
    /of data are lost/,
  ),
  'ceph-write': inLesson(Array(4).fill(pressFirst('Next')), 'VM 100: saved'),
  'ceph-failure': inLesson([showMore, pressFirst('Last copy fails')], '8 PGs down'),
};
