import type { Action } from '../../action.ts';
import { createCluster } from './create.ts';
import { joinCluster, showJoinInformation } from './join.ts';

export const CLUSTER_ACTIONS: readonly Action[] = [createCluster, showJoinInformation, joinCluster];
