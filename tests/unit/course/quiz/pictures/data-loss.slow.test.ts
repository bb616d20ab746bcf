/** Plays the replication runs of each case in the simulator, and reads from the replica how far it got. */
import { expect, it } from 'vitest';
import { dataLoss, timelineOf } from '#course/quiz/pictures/families/data-loss.ts';
import { answerOf, NONE } from '#course/quiz/pictures/family.ts';
import { begin, runsGuest } from '#course/quiz/templates/play.ts';
import { DUAL_NODE, HA_GUESTS } from '#course/start/presets.ts';
import { masterOf } from '#simulator/experiments/failover.ts';
import { lastWriteMs } from '#simulator/storage/guest-writes.ts';
import { askedCases } from './asked-cases.ts';

/** The simulator's second at which the picture's first run starts. */
const FIRST_S = 600;
/** Where the crash falls within the minute that the question names. */
const PHASES_S = [0, 23, 47];

function startWith(master) {
  const other = master === 'PMX1' ? 'PMX2' : 'PMX1';
  const setup = [
    `${other}# systemctl stop pve-ha-crm`,
    '@ advance 30s',
    `${other}# systemctl start pve-ha-crm`,
  ];
  return { ...DUAL_NODE, workload: { ...DUAL_NODE.workload, guests: HA_GUESTS.slice(0, 1) }, setup };
}

/** The second of the newest write that PMX2 has, counted from the first run. */
function playRuns(runs, master, phaseS) {
  const { simulation, play } = begin(startWith(master));
  const until = (seconds) => play(`@ advance ${(FIRST_S + seconds) * 1000 - simulation.nowMs}ms`);
  const run = () => simulation.world.replication.PMX1.runs['100-0'];
  for (const { startS, isSlow, state } of runs) {
    until(startS - 4);
    // At 1 MB/s, a slow run takes about three minutes, and one that is to be running at the crash takes longer.
    const mib = state === 'running' ? 400 : 165;
    if (isSlow)
      play(`PMX1# dd if=/dev/urandom of=/dev/zvol/tank/vm-100-disk-0 bs=1M seek=20000 count=${mib}`);
    play(`PMX1# pvesr update 100-0 --rate ${isSlow ? 1 : 100}`);
    if (state === 'failed' && !isSlow) play('PMX2# systemctl stop ssh');
    until(startS + 30);
    expect(Math.floor(run().startedAtMs / 60_000) * 60).toBe(FIRST_S + startS);
    until(startS + 150);
    expect(run().result === undefined).toBe(isSlow);
    if (state === 'failed') play(isSlow ? "PMX1# kill $(pgrep -f 'zfs send')" : 'PMX2# systemctl start ssh');
    until(startS + 235);
    expect(run().result === 'ok' ? 'finished' : run().result ? 'failed' : 'running').toBe(state);
  }
  until(runs.at(-1).startS + 240 + phaseS);
  expect(masterOf(simulation.world)).toBe(master);
  play('@ fault power-off PMX1', '@ advance 30s');
  const writtenMs = lastWriteMs(simulation.world, 'PMX2', 'vmdata:vm-100-disk-0');
  play('@ advance 4m');
  expect(runsGuest(simulation.world, 'PMX2', 100)).toBe(true);
  return writtenMs / 1000 - FIRST_S;
}

it('marks the last order that the simulated replica has', () => {
  const played = new Map();
  for (const facts of askedCases('data-loss', dataLoss)) {
    const timed = timelineOf(facts).runs;
    const runs = timed.map(({ start, end, state, startS }) => ({
      startS: startS - timed[0].startS,
      isSlow: end > start || state === 'running',
      state,
    }));
    const key = JSON.stringify(runs);
    if (!played.has(key))
      played.set(
        key,
        ['PMX1', 'PMX2'].flatMap((master) => PHASES_S.map((phaseS) => playRuns(runs, master, phaseS))),
      );
    // An order arrives shortly before the next run, during a run, or after the last one.
    const arrivals = Array.from({ length: facts.orders }, (_, before) => {
      const at = facts.runs.findIndex(({ end }) => before < end);
      if (at < 0) return runs.at(-1).startS + 238;
      return runs[at].startS + (before < facts.runs[at].start ? -15 : 60);
    });
    for (const writtenS of played.get(key)) {
      const count = arrivals.filter((seconds) => seconds <= writtenS).length;
      expect(answerOf(dataLoss.ask(facts, 'en')), JSON.stringify(facts)).toBe(
        count ? `order-${count}` : NONE,
      );
    }
  }
});

it('refuses runs that overlap, or that follow one which is still running', () => {
  const accepts = (...runs) =>
    dataLoss.schema.safeParse({ orders: 4, runs: runs.map(([start, end, state]) => ({ start, end, state })) })
      .success;
  expect(accepts([0, 1, 'finished'], [2, 4, 'running'])).toBe(true);
  expect(accepts([0, 2, 'finished'], [2, 4, 'running'])).toBe(false);
  expect(accepts([0, 1, 'running'], [2, 2, 'finished'])).toBe(false);
  expect(accepts([2, 5, 'finished'])).toBe(false);
});
