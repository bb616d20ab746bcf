/** Tests that lab checks reject near misses. */
import { describe, expect, it } from 'vitest';
import { prefersNode } from '#course/exercise/facts/cluster.ts';
import { lintExercise } from '#course/exercise/lint.ts';
import { readExercise } from '#site/exercises/files.ts';
import { openShell } from '../../support/shell.ts';

describe('prefersNode', () => {
  function isPreferred(...options: readonly string[]): boolean {
    const cluster = openShell('pair-qdevice');
    cluster.run('PMX1', 'qm create 100; ha-manager add vm:100 --state stopped');
    if (options.length > 0) {
      const added = `ha-manager rules add node-affinity home --resources vm:100 ${options.join(' ')}`;
      expect(cluster.run('PMX1', added).exitCode).toBe(0);
    }
    return prefersNode(cluster.simulation.world, 'PMX2', 'vm:100', 'PMX1');
  }

  it('is true for the highest priority, and for the only node of a non-strict rule', () => {
    expect(isPreferred('--nodes PMX1:2,PMX2:1')).toBe(true);
    expect(isPreferred('--nodes PMX1')).toBe(true);
  });

  it('is false without an enabled rule that prefers the node, or if a strict rule allows no other', () => {
    expect(isPreferred()).toBe(false);
    expect(isPreferred('--nodes PMX1,PMX2')).toBe(false);
    expect(isPreferred('--nodes PMX1:1,PMX2:2')).toBe(false);
    expect(isPreferred('--nodes PMX1:2,PMX2:1 --disable 1')).toBe(false);
    expect(isPreferred('--nodes PMX1 --strict 1')).toBe(false);
  });
});

it('refuses a list or a stage that names a step which the demo does not have', () => {
  const { file } = readExercise('labs/live-demo');
  const changed = {
    ...file,
    lists: { page: ['plug', 'pluck'] },
    stages: { ha: { steps: ['army'], settles: '1s' } },
  };
  expect(lintExercise(changed, true)).toEqual([
    { path: ['lists', 'page'], message: "There is no step 'pluck'." },
    { path: ['stages', 'ha'], message: "There is no step 'army'." },
  ]);
});
