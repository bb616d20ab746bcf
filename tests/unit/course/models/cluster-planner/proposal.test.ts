/** Reads the proposal's own sentences as a buyer would, and checks its times and limits against the parts that they list. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { plannedDataTb } from '#course/models/cluster-planner/needs.ts';
import { planCluster } from '#course/models/cluster-planner/plan.ts';
import { optionFigures, purchaseFigures } from '#widgets/explorables/availability/cluster-planner/figures.ts';
import { plannerTexts } from '#widgets/explorables/availability/cluster-planner/texts.ts';
import { answerOf } from '#widgets/explorables/availability/cluster-planner/verdict.ts';
import { anyNeeds } from './arbitraries.ts';

const RUNS = { numRuns: 400 };
const NOISE = 1 + 1e-9;

/** Returns the number that the pattern captures in one of an option's texts. */
function readerOf(plan, option) {
  const figures = optionFigures('en', plan, option);
  return (key: string, pattern: RegExp): number => {
    const sentence = plannerTexts('en')(key, figures).replace(/\s/g, ' ');
    expect(sentence).toMatch(pattern);
    return Number(pattern.exec(sentence)[1].replaceAll(',', ''));
  };
}

it('every time can be reached over the listed ports and lines', async () => {
  await fc.assert(
    fc.property(anyNeeds, (needs) => {
      const plan = planCluster(needs);
      const plannedMb = plannedDataTb(needs) * 1e6;
      const minutesFor = (mb: number, gigabits: number) =>
        mb / (gigabits * 1.25 * needs.linkPercent) / 60 / NOISE;
      /** What the VMs change in that many minutes of a working day of eight hours. */
      const changedMb = (minutes: number) =>
        (plannedMb * needs.dailyChangePercent * Math.min(1, minutes / 480)) / 100;
      for (const option of plan.options) {
        const read = readerOf(plan, option);
        const network = `buy.network.${option.architecture}`;
        const toBackup = Math.min(
          read(network, /at least ([\d.]+) Gbit/),
          read('buy.backup', /([\d.]+) Gbit/),
        );
        expect(plan.restore.minutes).toBeGreaterThanOrEqual(minutesFor(plannedMb, toBackup));
        if (option.architecture === 'single-node') {
          const sending = minutesFor(changedMb(needs.backupHours * 60), toBackup);
          expect(option.downtimeMinutes).toBeGreaterThan(plan.restore.minutes);
          expect(option.lossMinutes).toBeGreaterThanOrEqual(
            needs.backupHours * 60 + (needs.backupHours < 24 ? sending : 0),
          );
          if (sending > needs.backupHours * 60) expect(option.lossMinutes).toBe(Infinity);
        } else if (option.architecture === 'dual-node') {
          const link = read(network, /([\d.]+) Gbit.s for replication/);
          const interval = plan.replication.schedule?.intervalMinutes ?? Infinity;
          const sending = minutesFor(changedMb(interval), link);
          expect(plan.replication.first.minutes).toBeGreaterThanOrEqual(minutesFor(needs.dataTb * 1e6, link));
          expect(sending).toBeLessThan(interval);
          expect(option.lossMinutes).toBeGreaterThanOrEqual(interval + sending);
        } else if (option === plan.recommended) {
          expect(
            minutesFor(changedMb(1), read(network, /([\d.]+) Gbit.s, cabled directly/)),
          ).toBeLessThanOrEqual(1);
        }
      }
    }),
    RUNS,
  );
});

it('a backup ends in time over the line and the ports that it lists', async () => {
  await fc.assert(
    fc.property(anyNeeds, (needs) => {
      const plan = planCluster(needs);
      if (!plan.recommended) return;
      const { backupLink, lan } = purchaseFigures('en', plan);
      const speeds = [backupLink, lan].map((speed) => Number.parseFloat(`${speed}`.replaceAll(',', '')));
      const backupGigabits = Math.min(...speeds);
      expect(planCluster({ ...needs, backupGigabits }).backup.lossMinutes).toBeLessThan(Infinity);
      expect(backupGigabits > needs.backupGigabits).toBe(plan.backup.lossMinutes === Infinity);
    }),
    RUNS,
  );
});

it('the recommended server can be built and suits its NVMe SSDs, or the answer says what does not fit', async () => {
  await fc.assert(
    fc.property(anyNeeds, (needs) => {
      const plan = planCluster(needs);
      const option = plan.recommended;
      const { headline, reason } = answerOf('en', plan);
      expect(headline + reason).not.toMatch(/[{}∞]|NaN|undefined/);
      if (!option) return void expect(reason).toMatch(/^A failover takes|would need|network carries/);
      const listed = (pattern: RegExp) => readerOf(plan, option)(`buy.${option.architecture}`, pattern);
      const disks = listed(/(\d+) × [\d.]+ [GT]B of NVMe SSDs/);
      const [cores, memoryGb] = [listed(/([\d,]+) CPU cores/), listed(/([\d,]+) GB of ECC/)];
      expect(disks).toBeLessThanOrEqual(needs.bays);
      expect(memoryGb).toBeLessThanOrEqual(4096);
      expect(cores).toBeLessThanOrEqual(256);
      const osds = option.architecture === 'ceph' ? disks : 0;
      expect(2 * cores).toBeGreaterThan(option.cpu.guestThreads + 4 * osds);
      expect(memoryGb).toBeGreaterThan(option.memory.guestsGb + needs.hostGb + 1.2 * needs.osdGb * osds);
      expect(reason.includes('to the backup is too slow')).toBe(plan.backup.lossMinutes === Infinity);
    }),
    RUNS,
  );
});
