/** Module 10: the space of three Ceph nodes with four SSDs each, and the memory that Ceph takes on each. */
import { planDisks, TB } from '#course/models/cluster-planner/disks.ts';
import { OSD_HEADROOM_PERCENT, planMemory } from '#course/models/cluster-planner/memory.ts';
import { ASSUMPTIONS } from '#course/models/cluster-planner/needs.ts';
import { gibibytes, percent, terabytes } from './worked-value.ts';

const needs = { ...ASSUMPTIONS, vms: 12, memoryGb: 200, dataTb: 6, rtoMinutes: 5, rpoMinutes: 0 };
const disks = planDisks('ceph', needs);

export const cephValues = {
  'three.raw': terabytes(3 * disks.usableTb * TB, 2),
  'three.usable': terabytes(disks.usableTb * TB, 2),
  'three.healable': terabytes(disks.allowedTb * TB, 1),
  'fill.warning': percent(needs.cephFillPercent / 100, 0),
  'fill.uneven': percent(needs.cephImbalancePercent / 100, 0),
  'memory.osd': gibibytes(needs.osdGb, 0),
  'memory.headroom': percent(OSD_HEADROOM_PERCENT / 100, 0),
  'memory.node': gibibytes(planMemory('ceph', needs, disks).cephGb, 0),
};
