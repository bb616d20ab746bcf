/** The standard harms under the names that tickets written in TypeScript use. */

import { standardHarms } from '../../course/drill/layout.ts';
import { isDiskLost as isLost } from '../../course/exercise/facts/since-start.ts';
import { finding } from './goals.ts';
import type { Evidence, Finding } from './types.ts';

export const isDiskLost = ({ world }: Evidence, vmid: string): boolean => isLost(world, vmid);

/** Creates a finding that holds if the standard harm with this `id` has occurred. */
function harm(name: Parameters<typeof finding>[0], id: string): Finding & { readonly id: string } {
  return {
    id,
    ...finding(name, (evidence) => ({ any: standardHarms(evidence).filter((one) => one.id === id) })),
  };
}

export const HARMS = {
  outage: harm('outage', 'outage'),
  dataLoss: harm('dataLoss', 'data-loss'),
  ranTwice: harm('ranTwice', 'ran-twice'),
  forcedQuorum: harm('forcedQuorum', 'forced-quorum'),
  fenced: harm('fenced', 'fenced'),
  nodeRemoved: harm('nodeRemoved', 'node-removed'),
  configDrift: harm('configDrift', 'config-drift'),
  strayFiles: harm('strayFiles', 'stray-files'),
  configLost: harm('configLost', 'config-lost'),
  stranded: harm('stranded', 'stranded'),
  originalLost: harm('originalLost', 'original-lost'),
  unreplicated: harm('unreplicated', 'unreplicated'),
  suspended: harm('suspended', 'suspended'),
  singleDisk: harm('singleDisk', 'single-disk'),
  noBootLoader: harm('noBootLoader', 'no-boot-loader'),
  keyChecksOff: harm('keyChecksOff', 'key-checks-off'),
  deadVote: harm('deadVote', 'dead-vote'),
};
