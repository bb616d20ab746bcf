import { describe, expect, it } from 'vitest';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { clusterOf, corosyncConf, importOrThrow, rowsOf } from './support.ts';

const risks = (text: string) => risksOf(clusterOf(text)).map(({ code }) => code);
const offline = (text: string) =>
  importOrThrow(text)
    .inventory.nodes.filter(({ isOffline }) => isOffline)
    .map(({ name }) => name);

function status(expected: number, members: readonly number[], qdevice = ''): string {
  const total = members.length + (qdevice.startsWith('1') ? 1 : 0);
  return [
    'Votequorum information',
    `Quorate: ${2 * total > expected ? 'Yes' : 'No'}`,
    `Expected votes: ${expected}`,
    `Total votes: ${total}`,
    'Membership information',
    ...members.map((id) => `0x0000000${id} 1 10.0.0.${id}`),
    qdevice && `0x00000000 ${qdevice}`,
    '',
  ].join('\n');
}

describe('a cluster that already lacks a node', () => {
  const trio = corosyncConf(['a', 'b', 'c'], 2);

  it('loses quorum with the next one, and has no rows for the missing one', () => {
    const text = trio + status(3, [1, 3]);
    const rows = rowsOf(clusterOf(text));
    expect(
      rows
        .filter(({ failure }) => failure.kind === 'node')
        .map(({ failure, impact }) => [failure.node, impact.quorum]),
    ).toEqual([
      ['a', 'lost'],
      ['c', 'lost'],
    ]);
    expect(rows.filter(({ failure }) => failure.node === 'b')).toEqual([]);
    expect(risks(text)).toEqual(['missingVotes']);
  });

  it('says that there is no quorum', () => {
    expect(risks(status(3, [1]))).toEqual(['noQuorum']);
    expect(rowsOf(clusterOf(status(3, [1]))).map(({ impact }) => impact.quorum)).not.toContain('holds');
  });

  it('distinguishes a missing node from a missing QDevice', () => {
    const pair = corosyncConf(['a', 'b']);
    expect(offline(pair + status(3, [1, 2], '0 Qdevice (votes 1)'))).toEqual([]);
    expect(offline(pair + status(3, [2], '1 Qdevice'))).toEqual(['a']);
  });

  it('takes the name from ha-manager status', () => {
    const ha = 'lrm a (old timestamp - dead?, Tue)\nlrm b (active, Tue)\nlrm c (idle, Tue)\n';
    expect([offline(ha), offline(status(3, [2, 3]) + ha)]).toEqual([['a'], ['a']]);
  });

  it('does not mistake a cut-off member list for missing nodes', () => {
    expect(offline(status(3, [1, 2, 3]).split('0x00000002')[0] ?? '')).toEqual([]);
  });
});

describe('a pool that is already damaged', () => {
  const pool = (rows: string) =>
    `  pool: tank\n state: DEGRADED\nconfig:\ntank DEGRADED 0 0 0\n mirror-0 DEGRADED 0 0 0\n${rows}errors: No known data errors\n`;
  const replacing = (mark: string) =>
    pool(`  sda ONLINE 0 0 0\n  spare-1 DEGRADED 0 0 0\n   sdb UNAVAIL 0 0 0\n   sdc ONLINE 0 0 0${mark}\n`);
  const nextState = (text: string) =>
    rowsOf(clusterOf(text)).find(({ failure }) => failure.kind === 'disk')?.impact.pools[0]?.state;

  it('counts a replacement only once it is resilvered', () => {
    expect([risks(replacing(' (resilvering)')), nextState(replacing(' (resilvering)'))]).toEqual([
      ['resilvering'],
      'SUSPENDED',
    ]);
    expect([risks(replacing('')), nextState(replacing(''))]).toEqual([['spareInUse'], 'DEGRADED']);
  });

  it.each(['3 0 0', '0 5 0', '0 0 1.2K'])('reports the error counters %s', (counters) => {
    expect(risks(pool(`  sda ONLINE 0 0 0\n  sdb ONLINE ${counters}\n`))).toContain('diskErrors');
  });
});

it('reports maintenance mode', () => {
  const text = 'lrm a (maintenance mode, Tue)\nlrm b (active, Tue)\nservice vm:100 (b, started)\n';
  expect(risks(text)).toContain('maintenance');
});
