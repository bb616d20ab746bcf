import { describe, expect, it } from 'vitest';
import { startSimulation } from '#shell/simulation.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { followRun } from '#widgets/workbench/scene/follow-run.ts';

const SCENARIO = 'pair-qdevice';
const begin = () => {
  const simulation = startSimulation(SCENARIO, 1, { keepsCheckpoints: true });
  simulation.apply({ kind: 'shell.open', session: 'PMX1', host: 'PMX1' });
  return simulation;
};
const line = (text: string): Input => ({ kind: 'shell.line', session: 'PMX1', text });
const shownOf = (simulation: ReturnType<typeof begin>) => ({
  scenario: SCENARIO,
  ...simulation.journal,
  entries: [...simulation.journal.entries],
  nowMs: simulation.nowMs,
});

describe('a cluster that follows another window', () => {
  it("has the same World after each of the leader's inputs", () => {
    const [leading, following] = [begin(), begin()];
    const acts = [
      () => leading.apply({ kind: 'advance', ms: 700 }),
      () => leading.apply(line('touch /etc/pve/a')),
      () => leading.apply({ kind: 'advance', ms: 20_000 }),
      () => leading.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX2' } }),
      () => leading.apply({ kind: 'advance', ms: 90_000 }),
    ];
    for (const act of acts) {
      act();
      expect(followRun(following, shownOf(leading))).toBe(false);
      expect(following.world).toEqual(leading.world);
    }
  });

  it('follows a rewind and a seek forward', () => {
    const [leading, following] = [begin(), begin()];
    leading.apply({ kind: 'advance', ms: 5000 });
    leading.apply(line('hostname'));
    leading.apply({ kind: 'advance', ms: 5000 });
    followRun(following, shownOf(leading));

    leading.rewindToTime(3000);
    expect(followRun(following, shownOf(leading))).toBe(true);
    expect(following.world).toEqual(leading.world);
    leading.rewindToTime(9000);
    followRun(following, shownOf(leading));
    expect(following.world).toEqual(leading.world);
  });

  it('discards what the leader has undone', () => {
    const [leading, following] = [begin(), begin()];
    leading.apply(line('touch /root/a'));
    leading.apply({ kind: 'advance', ms: 2000 });
    followRun(following, shownOf(leading));
    leading.undo();
    leading.apply(line('touch /root/b'));
    leading.apply({ kind: 'advance', ms: 100 });
    expect(followRun(following, shownOf(leading))).toBe(true);
    expect(following.world).toEqual(leading.world);
  });

  it('resynchronises after its clock has run ahead', () => {
    const [leading, following] = [begin(), begin()];
    leading.apply({ kind: 'advance', ms: 1000 });
    following.apply({ kind: 'advance', ms: 1400 });
    leading.apply(line('date'));
    leading.apply({ kind: 'advance', ms: 50 });
    followRun(following, shownOf(leading));
    expect(following.world).toEqual(leading.world);
  });
});
