import { expect, it } from 'vitest';
import { startSimulation } from '#shell/simulation.ts';
import { SessionReader } from '#widgets/workbench/terminal/session-view.ts';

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
  const reader = new SessionReader('PMX1', { outputFrom: leader.world.output.length });
  reader.view(follower.world, 0);
  follower.apply(skipped);
  expect(reader.view(follower.world, 0)).toMatchObject({ lines: [], prompt: 'root@PMX1:~# ' });
});

it('can leave out the banner of every login, but not the same words as a command’s output', () => {
  const simulation = startSimulation('pair');
  const enter = (text: string) => simulation.apply({ kind: 'shell.line', session: 'PMX1', text });
  const shown = (hidesBanner: boolean) =>
    new SessionReader('PMX1', { hidesBanner }).view(simulation.world, 0).lines.join('\n');
  simulation.apply({ kind: 'shell.open', session: 'PMX1', host: 'PMX1' });
  enter('ssh PMX2');
  simulation.apply({ kind: 'advance', ms: 5_000 });
  expect(shown(false).match(/NO WARRANTY/g)).toHaveLength(2);
  expect(shown(true)).toBe('root@PMX1:~# ssh PMX2');
  enter('cat /etc/motd');
  expect(shown(true)).toContain('NO WARRANTY');
});
