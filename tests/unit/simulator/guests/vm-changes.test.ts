import { describe, expect, it } from 'vitest';
import type { GuestConfig, GuestConfigFile } from '#simulator/guests/config-text.ts';
import { attachedDisks } from '#simulator/guests/disks.ts';
import { applyPending, withPending } from '#simulator/guests/vm-changes.ts';
import { drawInt } from '#simulator/kernel/random.ts';
import { testSeeds } from '../../../seed.ts';

const VMID = '100';
const START: GuestConfig = {
  boot: 'order=scsi0;net0',
  memory: '2048',
  net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0',
  scsi0: 'tank:vm-100-disk-0,size=8G',
};
const DISKS = ['scsi0', 'scsi1', 'virtio0', 'ide0'];

interface Change {
  readonly settings: GuestConfig;
  readonly gone: readonly string[];
}

/** Generates random config changes: a new memory size, and disks that are added, detached or reattached. */
function drawChanges(seed: number): readonly Change[] {
  const kernel = { seed, streams: {} };
  const draw = (max: number) => drawInt(kernel, 'changes', 0, max);
  return Array.from({ length: 8 }, (_, at): Change => {
    const key = DISKS[draw(DISKS.length - 1)] ?? 'scsi0';
    const disk = `tank:vm-100-disk-${draw(2) === 0 ? draw(at) : at + 1}`;
    switch (draw(3)) {
      case 0:
        return { settings: { memory: String(1024 * (1 + draw(7))) }, gone: [] };
      case 1:
        return { settings: {}, gone: [key] };
      default:
        return { settings: { [key]: `${disk},size=8G` }, gone: [] };
    }
  });
}

function play(changes: readonly Change[], isRunning: boolean): GuestConfigFile {
  const start: GuestConfigFile = { config: START, snapshots: {} };
  const last = changes.reduce(
    (text, { settings, gone }) =>
      applyPending(withPending(text, VMID, { settings, gone, freesVolumes: false }), VMID, isRunning).text,
    start,
  );
  return applyPending(last, VMID, false).text;
}

/**
 * Splits a config into its settings and the sorted unused volumes, whose `unusedN` keys depend on the order of
 * changes.
 */
function comparableConfig({ config }: GuestConfigFile) {
  const isUnused = ([key]: readonly [string, string]) => key.startsWith('unused');
  const entries = Object.entries(config);
  return {
    settings: Object.fromEntries(entries.filter((entry) => !isUnused(entry))),
    unused: entries
      .filter(isUnused)
      .map(([, volume]) => volume)
      .sort(),
  };
}

describe('changes of a VM', () => {
  it('give the same config whether made while it is stopped, or while it runs and then restarted', () => {
    for (const seed of testSeeds(500, 1)) {
      const changes = drawChanges(seed);
      expect(comparableConfig(play(changes, true)), `seed ${seed}`).toEqual(
        comparableConfig(play(changes, false)),
      );
    }
  });

  it('lose no volume, and never list an attached one as unused', () => {
    for (const seed of testSeeds(500, 1)) {
      const changes = drawChanges(seed);
      const named = changes.flatMap(({ settings }) => attachedDisks(settings)).map(({ volume }) => volume);
      const text = play(changes, seed % 2 === 0);
      const attached = attachedDisks(text.config).map(({ volume }) => volume);
      const { unused } = comparableConfig(text);
      expect(new Set([...attached, ...unused]), `seed ${seed}`).toEqual(
        new Set(['tank:vm-100-disk-0', ...named]),
      );
      expect(unused.filter((volume) => attached.includes(volume))).toEqual([]);
      expect(new Set(unused).size).toBe(unused.length);
    }
  });
});
