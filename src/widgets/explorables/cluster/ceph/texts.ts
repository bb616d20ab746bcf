/** The Ceph explorer's labels, and the summary sentence that describes the cluster's state. */
import de from '#content/i18n/ceph.de.json' with { type: 'json' };
import en from '#content/i18n/ceph.en.json' with { type: 'json' };
import { type CephState, majorityOf, POOL_SIZE } from '#course/models/architecture/ceph-model.ts';
import { type Lang, textsFor } from '../../../authoring.ts';
import type { Settings } from './settings.ts';

export const cephTexts = (lang: Lang) => textsFor(lang, { de, en });
export type CephTexts = ReturnType<typeof cephTexts>;

function situationOf({ cluster, groups, copies, io, failed }: CephState, minSize: number) {
  if (cluster.quorum.length === 0) return 'noMonitors';
  if (groups.some(({ lacksWrites }) => lacksWrites)) return 'stale';
  if (io === 'blocked') return copies < minSize ? 'minSize' : 'stale';
  if (io === 'pauses') return cluster.reportersSinceMs === undefined ? 'noReporters' : 'pause';
  if (copies === 1) return 'oneCopy';
  if (copies === POOL_SIZE) return failed.length === 0 ? 'healthy' : 'rebuilt';
  return groups.some(({ osds }) => osds.length < POOL_SIZE) ? 'noRoom' : 'degraded';
}

export function describeState(text: CephTexts, { minSize, nodes }: Settings, state: CephState): string {
  const sentence = text(`say.${situationOf(state, minSize)}`, { minSize });
  const hasLostOnlyCorosyncQuorum = state.runningNodes < majorityOf(nodes) && state.cluster.quorum.length > 0;
  return hasLostOnlyCorosyncQuorum ? `${sentence} ${text('say.noQuorum')}` : sentence;
}
