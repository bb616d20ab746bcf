import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Needs } from '#course/models/cluster-planner/needs.ts';
import { excessOf, planCluster } from '#course/models/cluster-planner/plan.ts';
import { anyNeeds, limits, needsOf } from './arbitraries.ts';

const sum = (values: readonly number[]) => values.reduce((all, value) => all + value, 0);
const partsOf = (needs: Needs) =>
  planCluster(needs).options.map(
    ({ memory, disks }) => `${memory.totalGb} GB, ${disks.count} × ${disks.sizeTb}`,
  );

describe('worked by hand', () => {
  it('sizes 12 VMs with 200 GB and 6 TB', () => {
    const { options, recommended, replication } = planCluster(needsOf(12, 200, 6));
    const [single, pair, ceph] = options;
    expect(recommended).toBe(pair);
    expect(partsOf(needsOf(12, 200, 6))).toEqual([
      '256 GB, 6 × 3.84',
      '256 GB, 6 × 3.84',
      '256 GB, 4 × 3.84',
    ]);
    expect(pair.memory.neededGb).toBeCloseTo(204 + 4 + 16);
    expect(ceph.memory.neededGb).toBeCloseTo((204 + 51) / 2 + 4 + 16 + 4 * 9.6 + 7);
    expect(pair.disks.neededTb).toBeCloseTo(6 * 1.2 * 1.2);
    expect(ceph.disks.allowedTb).toBeCloseTo((3 * 3.84 * 0.85) / 1.05);
    expect(options.map(({ cpu }) => cpu.cores)).toEqual([12, 12, 16]);
    // 80 % of 1 Gbit/s are 100 MB/s, so 7.2 TB take 20 hours.
    expect(single.downtimeMinutes).toBeCloseTo((8 + 20) * 60);
    expect(replication.first.minutes).toBe(250);
    // 360 GB in eight hours are 12.5 MB/s. Twelve jobs take 24 s, and five minutes of changes another 9.4 s.
    expect(options.map(({ lossMinutes }) => lossMinutes)).toEqual([1440, expect.closeTo(5 + 33.4 / 60), 0]);
  });

  it('gives the ARC 1 GiB for each TiB of a pool that outgrows the installer’s limit', () => {
    const [, pair] = planCluster(needsOf(4, 32, 20)).options;
    expect(pair.disks).toMatchObject({ count: 6, sizeTb: 15.36 });
    expect(pair.memory.arcGb).toBeCloseTo(2 + 41.6, 0);
  });

  it('gives each NVMe OSD four threads', () => {
    const { disks, cpu } = planCluster(needsOf(20, 256, 12)).options[2];
    expect([disks.count, cpu.hostThreads, cpu.cores]).toEqual([7, 2 + 7 * 4 + 2, 24]);
  });

  it.each([
    [{ gigabits: 25 }, 100],
    [{ backupGigabits: 0.1 }, 10],
    [{ backupGigabits: 10 }, 210],
    [{ backupGigabits: 25, restoreMbPerS: 5000 }, 1000],
  ])('restores with %j at %d MB/s', (more, speed) =>
    expect(planCluster(needsOf(3, 32, 0.5, more)).restore.mbPerS).toBe(speed),
  );

  it.each([
    // A day's changes are 360 GB, which take an hour at 100 MB/s.
    [{ backupHours: 24 }, 24 * 60],
    [{ backupHours: 4 }, 4 * 60 + 30],
    [{ backupHours: 24, backupGigabits: 0.05 }, (24 + 20 - 16) * 60],
    [{ backupHours: 4, backupGigabits: 0.1 }, Infinity],
  ])('lets one server with %j lose %d minutes', (more, minutes) =>
    expect(planCluster(needsOf(12, 200, 6, more)).options[0].lossMinutes).toBeCloseTo(minutes),
  );

  it('does not split a single VM between two Ceph nodes', () =>
    expect(planCluster(needsOf(1, 100, 1)).options[2].memory.guestsGb).toBe(102));

  it('leaves room for a day’s changes, even if no room for snapshots is asked for', () => {
    const needs = needsOf(1, 8, 1, { snapshotPercent: 0, dataGrowthPercent: 0, dailyChangePercent: 30 });
    expect(planCluster(needs).options[1].disks.neededTb).toBeCloseTo(1.3);
  });
});

describe('the recommendation', () => {
  it.each([
    [{ rtoMinutes: 2880, rpoMinutes: 1440 }, 'single-node', 5],
    [{ rtoMinutes: 1440, rpoMinutes: 1440 }, 'dual-node', 5],
    [{ rtoMinutes: 1440, rpoMinutes: 1440, backupGigabits: 10 }, 'single-node', 5],
    [{ rtoMinutes: 2880, rpoMinutes: 240, backupHours: 4 }, 'dual-node', 5],
    [{ rtoMinutes: 2880, rpoMinutes: 240, backupHours: 3 }, 'single-node', 5],
    [{ rpoMinutes: 5 }, 'dual-node', 4],
    [{ rpoMinutes: 2 }, 'dual-node', 1],
    [{ rpoMinutes: 1 }, 'ceph', 1],
    [{ rtoMinutes: 2 }, undefined, 5],
    // The jobs run in turn, and 200 of them do not fit into five minutes.
    [{ vms: 200, rpoMinutes: 30 }, 'dual-node', 10],
    [{ vms: 200 }, 'ceph', 10],
    [{ gigabits: 1, dailyChangePercent: 50, rpoMinutes: 1440 }, 'ceph', undefined],
  ])('for %j is %s, and the pair replicates every %s minutes', (more, architecture, minutes) => {
    const { recommended, replication } = planCluster(needsOf(12, 200, 6, more));
    expect([recommended?.architecture, replication.schedule?.intervalMinutes]).toEqual([
      architecture,
      minutes,
    ]);
  });

  it('is given up to the stated limits', () => {
    const steady = { dataGrowthPercent: 0 };
    expect(excessOf(needsOf(200, 4096, 200, steady))).toEqual([]);
    expect(excessOf(needsOf(201, 4097, 200.1, steady))).toEqual(['vms', 'memoryGb', 'dataTb']);
    expect(excessOf(needsOf(12, 4096, 200, { memoryGrowthPercent: 1 }))).toEqual(['memoryGb', 'dataTb']);
  });

  it.each([
    [{ dataTb: 69 }, ['disks', 'disks', ''], 'ceph'],
    [{ dataTb: 69, bays: 10, rpoMinutes: 60 }, ['', '', ''], 'dual-node'],
    [{ dataTb: 160 }, ['disks', 'disks', 'disks'], undefined],
    [{ memoryGb: 4096 }, ['memory', 'memory', ''], 'ceph'],
    [{ vms: 100, vcpusPerVm: 16, rpoMinutes: 60 }, ['cpu', 'cpu', ''], 'ceph'],
    [{ dataTb: 40, dailyChangePercent: 30, linkPercent: 10 }, ['', '', 'ports'], undefined],
  ])('for %j, which leaves the options short of %j, is %s', (more, parts, architecture) => {
    const { options, recommended } = planCluster(needsOf(12, 200, 6, more));
    expect(options.map(({ shortages }) => shortages.map(({ part }) => part).join())).toEqual(parts);
    expect(recommended?.architecture).toBe(architecture);
  });
});

describe('for any needs', () => {
  const RUNS = { numRuns: 300 };

  /** Splits the memory into VMs of unequal size. The first is as large as the plan allows. */
  function guestsOf({ vms, memoryGb, largestVmPercent, memoryGrowthPercent, vmOverheadPercent }, weights) {
    const total = memoryGb * (1 + memoryGrowthPercent / 100) * (1 + vmOverheadPercent / 100);
    const largest = total * Math.max(largestVmPercent / 100, 1 / vms);
    let rest = total;
    return Array.from({ length: vms }, (_, at) => {
      const least = Math.max(0, rest - (vms - at - 1) * largest);
      const size = least + (Math.min(largest, rest) - least) * (at === 0 ? 1 : weights[at] / 100);
      rest -= size;
      return size;
    });
  }

  it('every guest fits into memory with any one node down', async () => {
    const numbers = (max: number) => fc.array(fc.nat(max), { minLength: 200, maxLength: 200 });
    await fc.assert(
      fc.property(anyNeeds, numbers(100), numbers(5), (needs, weights, homes) => {
        const guests = guestsOf(needs, weights);
        for (const [at, { memory }] of planCluster(needs).options.entries()) {
          const room = memory.totalGb - needs.hostGb - memory.arcGb - memory.cephGb + 1e-6;
          const nodes: number[][] = Array.from({ length: at + 1 }, () => []);
          const emptiest = (among: number[][]) => among.toSorted((a, b) => sum(a) - sum(b))[0];
          for (const [index, size] of guests.entries()) {
            const home = nodes[homes[index] % nodes.length];
            (sum(home) + size <= room ? home : emptiest(nodes)).push(size);
          }
          expect(Math.max(...nodes.map(sum))).toBeLessThanOrEqual(room);
          for (const failed of at === 0 ? [] : nodes) {
            const survivors = nodes.filter((node) => node !== failed).map((node) => [...node]);
            for (const size of failed) emptiest(survivors).push(size);
            expect(Math.max(...survivors.map(sum))).toBeLessThanOrEqual(room);
          }
        }
      }),
      RUNS,
    );
  });

  it('more work never needs less hardware', async () => {
    const factor = fc.constantFrom(1, 1.01, 1.2, 1.5, 3);
    await fc.assert(
      fc.property(anyNeeds, fc.nat(10), factor, factor, (needs, added, memory, data) => {
        // Added VMs bring their own memory. The same memory in more VMs would be easier to place.
        const vms = needs.vms + added;
        const more = {
          vms,
          memoryGb: (memory * needs.memoryGb * vms) / needs.vms,
          dataTb: data * needs.dataTb,
        };
        const [before, after] = [needs, { ...needs, ...more }].map((one) =>
          planCluster(one).options.flatMap(({ memory, cpu, disks }) => [
            memory.totalGb,
            cpu.cores,
            disks.sizeTb,
            Math.round(disks.count * disks.sizeTb * 100),
          ]),
        );
        for (const [at, amount] of before.entries()) expect(after[at]).toBeGreaterThanOrEqual(amount);
      }),
      RUNS,
    );
  });

  it('a stricter limit never gets a simpler architecture', async () => {
    const rankOf = (needs: Needs) => {
      const { options, recommended } = planCluster(needs);
      return recommended ? options.indexOf(recommended) : options.length;
    };
    await fc.assert(
      fc.property(anyNeeds, limits, (needs, other) => {
        const rtoMinutes = Math.min(needs.rtoMinutes, other.rtoMinutes);
        const rpoMinutes = Math.min(needs.rpoMinutes, other.rpoMinutes);
        expect(rankOf({ ...needs, rtoMinutes, rpoMinutes })).toBeGreaterThanOrEqual(rankOf(needs));
      }),
      RUNS,
    );
  });
});
