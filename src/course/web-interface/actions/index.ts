/** Every button of the web interface that is simulated. */
import type { Action } from '../action.ts';
import { CEPH_ACTIONS } from './ceph/index.ts';
import { CLUSTER_ACTIONS } from './cluster/index.ts';
import { GUEST_ACTIONS } from './guests/index.ts';
import { HA_ACTIONS } from './ha/index.ts';
import { NODE_ACTIONS } from './node/index.ts';
import { REPLICATION_ACTIONS } from './replication.ts';
import { STORAGE_ACTIONS } from './storage/index.ts';

export const ACTIONS: readonly Action[] = [
  ...CLUSTER_ACTIONS,
  ...STORAGE_ACTIONS,
  ...GUEST_ACTIONS,
  ...REPLICATION_ACTIONS,
  ...HA_ACTIONS,
  ...NODE_ACTIONS,
  ...CEPH_ACTIONS,
];

export function findAction(id: string): Action | undefined {
  return ACTIONS.find((action) => action.id === id);
}
