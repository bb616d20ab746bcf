/** Plays the single dangerous commands that the site recommends, while HA guests run. */
import { expect, it } from 'vitest';
import { openShell } from '../../support/shell.ts';
import { CASES } from './cases.ts';
import { HaCluster } from './cluster.ts';

const SETTLE_SECONDS = 600;

it.each(CASES)(
  '$name does no harm that is not announced',
  ({ start, lines, costs = [], shows: [line, expected] }) => {
    const cluster = new HaCluster(start);
    for (const typed of [...lines, '@ wait']) {
      if (typed === '@ wait') cluster.wait(SETTLE_SECONDS);
      else if (typed.startsWith('@')) openShell(cluster.run).play(typed);
      else cluster.type(...typed.split('# '));
    }
    expect(cluster.harms()).toEqual(costs);
    expect(cluster.running()).toHaveLength(start?.guests?.length ?? 3);
    expect(cluster.type(...line.split('# '))).toMatch(expected);
  },
);

it.each(CASES.filter(({ name }) => name.startsWith('importing')))(
  '$name keeps its data after a failover only if the jobs are disabled first',
  ({ start, lines }) => {
    const isOverwritten = (typed) => {
      const cluster = new HaCluster(start);
      expect(cluster.running()).toContain('100 on PMX2');
      for (const line of typed) cluster.type(...line.split('# '));
      const snapshots = () => cluster.type('PMX1', 'zfs list -H -o name -t snapshot tank/vm-100-disk-0');
      const before = snapshots();
      cluster.wait(3 * SETTLE_SECONDS);
      return snapshots() !== before;
    };
    expect([isOverwritten(lines), isOverwritten(lines.slice(-1))]).toEqual([false, true]);
  },
);
