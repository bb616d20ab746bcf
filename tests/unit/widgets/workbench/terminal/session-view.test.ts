import { expect, it } from 'vitest';
import { startSimulation } from '../../../../../src/shell/simulation.ts';
import { SessionReader } from '../../../../../src/widgets/workbench/terminal/session-view.ts';

it('returns the same view object until its own session changes', () => {
  const simulation = startSimulation('pair');
  for (const host of ['PMX1', 'PMX2']) simulation.apply({ kind: 'shell.open', session: host, host });
  const reader = new SessionReader('PMX1');
  const before = reader.view(simulation.world, 0);
  simulation.apply({ kind: 'shell.line', session: 'PMX2', text: 'echo there' });
  simulation.apply({ kind: 'advance', ms: 1_000 });
  expect(reader.view(simulation.world, 0)).toBe(before);
  simulation.apply({ kind: 'shell.line', session: 'PMX1', text: 'false' });
  const after = reader.view(simulation.world, 0);
  expect(after.lines.at(-1)).toContain('false');
  expect([after.lastExit, reader.view(simulation.world, 0)]).toEqual([1, after]);
});

it('omits output before its start index even if that arrives later, as in the audience window', () => {
  const [leader, follower] = [startSimulation('pair'), startSimulation('pair')];
  const skipped = { kind: 'shell.line', session: 'PMX1', text: 'echo skipped' } as const;
  for (const one of [leader, follower]) one.apply({ kind: 'shell.open', session: 'PMX1', host: 'PMX1' });
  leader.apply(skipped);
  const reader = new SessionReader('PMX1', leader.world.output.length);
  reader.view(follower.world, 0);
  follower.apply(skipped);
  expect(reader.view(follower.world, 0)).toMatchObject({ lines: [], prompt: 'root@PMX1:~# ' });
});
