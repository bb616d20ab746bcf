/** Combines troubles in pairs, so that a rule which reports only one of them fails. */
import { describe, expect, it } from 'vitest';
import { risksOf } from '#my-cluster/risks/risks.ts';
import type { ClusterName } from '../fields/designs.ts';
import { type Edit, reportOf, soundText } from '../fields/sound-clusters.ts';
import { clusterOf } from '../support.ts';
import { ANYWHERE, ON_CEPH, ON_ZFS, type Troubles } from './troubles.ts';

/** Simulates the failures only if the present state does not show all wanted risks. */
function missingOf(name: ClusterName, edits: readonly Edit[], wanted: readonly string[]): string[] {
  const text = soundText(name, ...new Set(edits));
  const lacking = (risks: readonly { code: string }[]) =>
    wanted.filter((code) => !risks.some((risk) => risk.code === code));
  return lacking(risksOf(clusterOf(text))).length === 0 ? [] : lacking(reportOf(text).risks);
}

describe.each<[ClusterName, Troubles]>([
  ['pair', { ...ANYWHERE, ...ON_ZFS }],
  ['ceph', { ...ANYWHERE, ...ON_CEPH }],
])('the cluster %s', (name, troubles) => {
  const all = Object.entries(troubles);

  it('has none of the troubles while it is sound', () => {
    expect(missingOf(name, [], Object.keys(troubles))).toEqual(Object.keys(troubles));
  });

  it.each(all)('reports %s together with each other trouble', (code, edits) => {
    const later = all.slice(all.findIndex(([each]) => each === code));
    const hidden = later.flatMap(([other, more]) =>
      missingOf(name, [...edits, ...more], [code, other]).map((lost) => `${lost} in ${code} + ${other}`),
    );
    expect(hidden).toEqual([]);
  });
});
