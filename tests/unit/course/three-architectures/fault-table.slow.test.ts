/**
 * Compares the eleven faults of lesson 3.2 with the results expected from Proxmox VE's HA manager, replication and
 * ZFS. Times are in seconds. Downtime may differ by a little more than one round of the HA daemons, data loss by one
 * replication interval.
 */
import { describe, expect, it } from 'vitest';
import { architectures } from '#course/three-architectures/architectures.ts';
import { runTimeline } from '#course/three-architectures/run.ts';
import { REPAIR_S } from '#course/three-architectures/timed-inputs.ts';
import { type FaultPreset, faultPresets, presetNames } from '#course/three-architectures/timeline.ts';
import { downtimeMs, missingRecords } from '#simulator/experiments/client-view.ts';

const DOWNTIME_TOLERANCE_S = 15;
const INTERVAL_S = 300;

/** Time from the start of the guest's process to its first response, as in `npm run bench -- failover`. */
const BOOT_S = 42;
/** Boot time of a node (firmware, kernel and services) until it starts its guests. */
const NODE_BOOT_S = 34;
/** From the loss of power to the start of the guest: the medians of `npm run bench -- failover`. */
const FAILOVER_S = { other: 136, master: 187 } as const;
const RESTART_S = 360;
const RESTORE_S = 900;
const HOUR_S = 3600;

const REPAIRED_S = REPAIR_S + NODE_BOOT_S + BOOT_S;

/** `null` if the fault does not apply to the architecture. */
type Expected = readonly [downtimeS: number, lostS: number] | null;

const failover = { other: FAILOVER_S.other + BOOT_S, master: FAILOVER_S.master + BOOT_S } as const;
/** A freshly booted node lets no lock expire before this time. Its daemons notice one round later. */
const LOCK_S = 120;
const ROUND_S = 10;
const RESTARTED_S = NODE_BOOT_S + LOCK_S + BOOT_S;
const NO_IMPACT: Expected = [0, 0];
const RESTORED: Expected = [RESTORE_S + BOOT_S, 34 * 60];

const table: Readonly<Record<FaultPreset, readonly [single: Expected, dual: Expected, ceph: Expected]>> = {
  F1: [NO_IMPACT, NO_IMPACT, NO_IMPACT],
  F2: [NO_IMPACT, NO_IMPACT, NO_IMPACT],
  F3: [
    [REPAIRED_S, 0],
    [failover.other, INTERVAL_S / 2],
    [failover.other, 0],
  ],
  F4: [
    [REPAIRED_S, 0],
    [failover.master, INTERVAL_S / 2],
    [failover.master, 0],
  ],
  F5: [null, NO_IMPACT, NO_IMPACT],
  F6: [
    [REPAIR_S, 0],
    [failover.other, INTERVAL_S / 2],
    [failover.other, 0],
  ],
  F7: [[RESTART_S + BOOT_S, 0], NO_IMPACT, NO_IMPACT],
  F8: [
    [REPAIRED_S, 0],
    [failover.other, 3 * HOUR_S],
    [failover.other, 0],
  ],
  F9: [
    [REPAIRED_S, 0],
    [REPAIRED_S + LOCK_S, 0],
    [failover.other, 0],
  ],
  F10: [
    [REPAIRED_S, 0],
    // The node that failed first returns first, with its disk and cluster files from four hours ago. When the other
    // node returns with newer files, the first has to reset itself, and the writes it accepted meanwhile are lost
    // too.
    [failover.other + 4 * HOUR_S + 2 * RESTARTED_S, 8 * HOUR_S],
    [failover.other + 4 * HOUR_S + RESTARTED_S + ROUND_S, 0],
  ],
  F11: [RESTORED, RESTORED, RESTORED],
};

const cases = presetNames.flatMap((preset) =>
  architectures.map((architecture, column) => ({ preset, architecture, expected: table[preset][column] })),
);

describe('the fault table', () => {
  it.each(cases)('$preset, $architecture', ({ preset, architecture, expected }) => {
    const run = runTimeline(architecture, faultPresets[preset]);
    if (!expected || !run) {
      expect(run ?? null).toBe(expected);
      return;
    }
    const [downtime, lost] = expected;
    expect(run.client.isAnswered).toBe(true);
    expect(Math.abs(downtimeMs(run.client) / 1000 - downtime)).toBeLessThanOrEqual(
      downtime === 0 ? 0 : DOWNTIME_TOLERANCE_S,
    );
    expect(Math.abs(missingRecords(run.client) - lost)).toBeLessThanOrEqual(lost === 0 ? 0 : INTERVAL_S);
  });
});
