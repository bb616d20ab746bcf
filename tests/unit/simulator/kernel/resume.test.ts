import { expect, it, vi } from 'vitest';
import { startSimulation } from '#shell/simulation.ts';
import { NotLoaded } from '#simulator/kernel/not-loaded.ts';

it('replays the history of a resumed run only on a rewind, and only once its code has loaded', () => {
  const start = () => startSimulation('empty-pair', 1, { keepsCheckpoints: true });
  const [played, resumed] = [start(), start()];
  played.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX1' } });
  played.apply({ kind: 'advance', ms: 5000 });
  const beforeReplay = vi.fn().mockImplementationOnce(() => {
    throw new NotLoaded('programs', async () => undefined);
  });
  resumed.resume(played.journal.entries, played.snapshot(), beforeReplay);
  resumed.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX2' } });
  resumed.undo();
  expect(beforeReplay).not.toHaveBeenCalled();

  expect(() => resumed.undo()).toThrow(NotLoaded);
  expect([resumed.world, resumed.journal]).toEqual([played.world, played.journal]);
  for (const simulation of [played, resumed]) simulation.undo();
  expect([resumed.world, resumed.journal]).toEqual([played.world, played.journal]);
});
