/** The steps of a replication run. A page downloads them, with ZFS send and receive, when the first job starts. */
import { LazyFunctions } from '../kernel/missing-code.ts';

export const replicationSteps = new LazyFunctions('replication', () => import('./steps.ts'));

export const runReplicationStep = replicationSteps.forward('runReplicationStep');
