import { expect, it } from 'vitest';
import { startSimulation } from '../../../../../src/shell/simulation.ts';
import { SessionReader } from '../../../../../src/widgets/workbench/terminal/session-view.ts';

it('gives the same view until its own session has something new', () => {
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
