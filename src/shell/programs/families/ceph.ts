/** The Ceph tools. */
import { cephRules } from '#simulator/ceph/on-demand.ts';
import * as rules from '#simulator/ceph/rules.ts';
import type { Program } from '../../types.ts';
import { ceph } from '../ceph/ceph.ts';
import { cephVolume } from '../ceph/ceph-volume.ts';
import { rbd } from '../ceph/rbd.ts';
import { pveceph } from '../pveceph/pveceph.ts';

// `pveceph init` adds Ceph to a running World.
cephRules.provide(rules);

export const programs: readonly Program[] = [ceph, cephVolume, pveceph, rbd];
