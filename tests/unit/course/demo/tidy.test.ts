import { describe, expect, it } from 'vitest';
import { resetSession } from '#course/script/reset-session.ts';
import { simulationTarget } from '#course/script/target.ts';
import { startSimulation } from '#shell/simulation.ts';

describe('a terminal that the user left busy', () => {
  it.each([
    ['a program that runs', 'ping PMX2', ''],
    ['half a command', 'for i in 1 2; do', ''],
    ['another directory', 'cd /etc', ''],
    ['an editor', 'nano', ''],
    ['an editor with a text', 'nano note', 'text'],
    ['an editor that asks something', 'nano note', 'text\u0018'],
    ['an editor that shows its help', 'nano note', 'text\u0007'],
  ])('is reset to its prompt: %s', (_, line, typed) => {
    const simulation = startSimulation('pair', 1);
    simulation.apply({ kind: 'shell.open', session: 'PMX1', host: 'PMX1' });
    simulation.apply({ kind: 'shell.line', session: 'PMX1', text: line });
    simulation.apply({ kind: 'shell.type', session: 'PMX1', data: typed });
    expect(resetSession(simulationTarget(simulation), 'PMX1')).toBe(true);
    expect(simulation.world.shell.sessions.PMX1).toMatchObject({ mode: 'prompt', cwd: '/root' });
    expect(simulation.world.os.PMX1?.files['/root/note']).toBeUndefined();
  });
});
