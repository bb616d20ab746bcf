/**
 * Maps each risk to its fix. Risks without an entry have only a description: they need hardware or a decision, or
 * would copy data that may not fit.
 */
import type { Cluster } from '../../assumptions.ts';
import type { RiskCode } from '../codes.ts';
import type { Risk } from '../risks.ts';
import { addMonitors, raiseMinSize, startMonitors, startOsds } from './ceph.ts';
import {
  addLink,
  addQdevice,
  moveQdevice,
  reconnectLinks,
  removeQdevice,
  resetToken,
  restoreVotes,
} from './corosync.ts';
import { addToHa, extendStorage, restrictToViableNodes } from './failover.ts';
import {
  activateStorages,
  addBridges,
  ejectIso,
  enableJobs,
  removeLocalResources,
  retryJobs,
  startScheduler,
  unlock,
} from './guests.ts';
import { armHa, clearError, endMaintenance, relaxRules, startLrm, startManagers } from './ha.ts';
import { addCommands, changeCluster, guestsOf, type Plan, type Remedy } from './plan.ts';
import {
  attachMirrors,
  awaitResilver,
  keepSpares,
  replaceDisks,
  resumePool,
  scrubPool,
  showPool,
  showSpace,
} from './pools.ts';

const REMEDIES: Partial<Record<RiskCode, Remedy>> = {
  noQuorum: restoreVotes,
  missingVotes: restoreVotes,
  twoVotes: addQdevice,
  evenVotes: addQdevice,
  twoNode: addQdevice,
  oddQdevice: removeQdevice,
  oneLink: addLink,
  sharedPort: addLink,
  linkDown: reconnectLinks,
  sharedBond: addLink,
  qdeviceOnNode: moveQdevice,
  longToken: resetToken,
  sharedSwitch: (plan) => changeCluster(plan, {}, { hasSharedSwitch: false }),
  haDisarmed: armHa,
  haNoMaster: startManagers,
  haQueued: startManagers,
  haError: clearError,
  haFrozen: startLrm,
  lrmStopped: startLrm,
  maintenance: endMaintenance,
  rule: relaxRules,
  notHa: addToHa,
  partialReplica: (plan) => restrictToViableNodes(plan, guestsOf(plan)),
  missingStorage: extendStorage,
  missingBridge: addBridges,
  inactiveStorage: activateStorages,
  localIso: ejectIso,
  localSnippet: removeLocalResources('snippet'),
  locked: unlock,
  replicaDisabled: enableJobs,
  replicaFailing: retryJobs,
  replicaOverdue: startScheduler,
  replicaNeverRun: startScheduler,
  loneDisk: attachMirrors,
  noRedundancy: attachMirrors,
  failedDisk: replaceDisks,
  spareInUse: keepSpares,
  poolDown: resumePool,
  resilvering: awaitResilver,
  diskErrors: scrubPool,
  unhealthyPool: showPool,
  fullPool: showSpace,
  cephHealth: (plan) => addCommands(plan, undefined, 'ceph health detail'),
  osdDown: startOsds,
  monitorDown: startMonitors,
  cephMonitors: addMonitors,
  cephMinSize: raiseMinSize,
};

export function remedyOf(cluster: Cluster, { code, findings }: Risk): Plan {
  const plan: Plan = { findings, commands: [], leftOut: new Set(), fixed: cluster };
  REMEDIES[code]?.(plan);
  return plan;
}
