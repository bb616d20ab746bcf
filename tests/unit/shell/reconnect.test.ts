import { expect, it } from 'vitest';
import { startSimulation } from '#shell/simulation.ts';

const LOGIN = { kind: 'shell.open', session: 'PMX1', host: 'PMX1' } as const;

function afterPowerCut(lang?: 'en') {
  const simulation = startSimulation('pair');
  simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX1' } });
  simulation.apply({ ...LOGIN, lang });
  simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-on', host: 'PMX1' } });
  simulation.apply({ kind: 'advance', ms: 300_000 });
  return simulation;
}

it("brings back the prompt on a page's console when its host has booted", () => {
  const { world } = afterPowerCut('en');
  expect(world.shell.sessions.PMX1.mode).toBe('prompt');
  expect(world.output.map(({ text }) => text).join('')).toMatch(/powered off.*is up again.*root@PMX1:~# $/s);
});

it('keeps the process IDs of a stored run that logged in by hand', () => {
  const [byHand, replayed, reconnected] = [afterPowerCut(), afterPowerCut('en'), afterPowerCut('en')];
  for (const run of [byHand, replayed]) run.apply(LOGIN);
  for (const run of [byHand, replayed, reconnected]) {
    run.apply({ kind: 'shell.line', session: 'PMX1', text: 'true' });
    expect(run.world.os).toEqual(byHand.world.os);
    expect(run.world.shell.sessions.PMX1.pid).toBe(byHand.world.shell.sessions.PMX1.pid);
  }
});
