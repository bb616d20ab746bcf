/** All feature areas of the web interface, each with its pages and buttons. */
import type { Area } from '../panel.ts';
import { CEPH_AREA } from './ceph/index.ts';
import { CLUSTER_AREA } from './cluster/index.ts';
import { GUESTS_AREA } from './guests/index.ts';
import { HA_AREA } from './ha/index.ts';
import { NODE_AREA } from './node/index.ts';
import { OVERVIEW_AREA } from './overview/index.ts';
import { STORAGE_AREA } from './storage/index.ts';

export const AREAS: readonly Area[] = [
  OVERVIEW_AREA,
  CLUSTER_AREA,
  STORAGE_AREA,
  GUESTS_AREA,
  HA_AREA,
  NODE_AREA,
  CEPH_AREA,
];
