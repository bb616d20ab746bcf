import { describe, expect, it } from 'vitest';
import { playScript } from '#cli/shell/script.ts';
import {
  raidAfter,
  raidzAfter,
  STRIPE_STEPS,
  TXG_STEPS,
  txgAfter,
} from '#course/models/storage/interrupted-write.ts';
import { startSimulation } from '#shell/simulation.ts';
import { STRIPE_PRESETS } from '#widgets/explorables/zfs/power-cut/settings.ts';

const failures = STRIPE_STEPS.flatMap((_, step) =>
  [undefined, 0, 1, 2, 3].flatMap((failedDisk) =>
    [false, true].map((isParityFirst) => ({
      step,
      failedDisk,
      isParityFirst,
      hasPpl: false,
      isPowered: false,
    })),
  ),
);

describe('a power cut during a stripe update', () => {
  it('corrupts an unmodified block on RAID-5, whichever write arrived', () => {
    expect(raidAfter(STRIPE_PRESETS.hole).data).toEqual([7, 1, 8]);
    expect(raidAfter(STRIPE_PRESETS.parityFirst).data).toEqual([3, 9, 8]);
    expect(raidAfter(STRIPE_PRESETS.unnoticed).outcome).toBe('stale-parity');
  });

  it('corrupts RAID-5 only between the two writes, and only unmodified blocks', () => {
    const corrupt = failures.filter((failure) => raidAfter(failure).outcome === 'corrupt');
    expect(corrupt.map(({ step, failedDisk }) => `${step}/${failedDisk}`)).toEqual([
      '2/1',
      '2/1',
      '2/2',
      '2/2',
    ]);
  });

  it('is needed for data loss: a disk failure alone loses nothing', () => {
    for (const failure of failures)
      expect(['old', 'new', 'writing']).toContain(raidAfter({ ...failure, isPowered: true }).outcome);
  });

  it('leaves the complete old or new version with PPL and with RAIDZ', () => {
    for (const failure of failures) {
      expect(['old', 'new']).toContain(raidAfter({ ...failure, hasPpl: true }).outcome);
      expect(raidzAfter(failure).outcome).toBe(failure.step === 4 ? 'new' : 'old');
    }
  });
});

describe('a power cut during a transaction group', () => {
  it('keeps an asynchronous write only once the uberblock is complete', () => {
    expect(TXG_STEPS.filter((_, step) => txgAfter(step, 'async').survives)).toEqual(['committed']);
  });

  it.each([
    ['async', 'standard', 'open', 1],
    ['async', 'standard', 'committed', 6],
    ['sync', 'always', 'open', 1],
    ['disabled', 'disabled', 'open', 1],
  ] as const)('%s (sync=%s), %s: agrees with the simulator', (mode, sync, step, seconds) => {
    const simulation = startSimulation('pair', 1);
    const script = `PMX1# zpool create -O sync=${sync} tank mirror sda sdb
      PMX1# echo 100 > /tank/a; zpool sync
      PMX1# echo 250 > /tank/a
      @ advance ${seconds}s
      @ fault power-off PMX1
      @ fault power-on PMX1
      @ advance 180s
      PMX2# ssh PMX1 cat /tank/a`;
    const balance = playScript(simulation, script, 'PMX1').trim().split('\n').at(-1);
    expect(balance).toBe(txgAfter(TXG_STEPS.indexOf(step), mode).survives ? '250' : '100');
  });
});
