/** Takes the practical exam in random order and timing, and afterwards measures from terminal output only. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { candidate } from './candidate.ts';

type Candidate = ReturnType<typeof candidate>;

const RUNS = Number(process.env.EXAM_RUNS ?? 40);

const seconds = (max: number) => fc.integer({ min: 0, max: max * 10 }).map((tenths) => tenths / 10);
/** A fast typist, or someone who reads the manual while the clock runs. */
const pause = fc.oneof(fc.constant(0), seconds(20), seconds(400));

const plans = fc.record({
  seed: fc.nat(100_000),
  node: fc.constantFrom('PMX1', 'PMX2'),
  steps: fc.shuffledSubarray(['start', 'job', 'sync', 'ha'] as const, { minLength: 4 }),
  pauses: fc.array(pause, { minLength: 4, maxLength: 4 }),
  /** The first cut comes before any replication, and the candidate has to repair the damage. */
  isHasty: fc.nat(4).map((n) => n === 4),
  cuts: fc.array(fc.record({ before: pause, off: seconds(900) }), { minLength: 1, maxLength: 3 }),
  beforeLooking: fc.oneof(pause, seconds(7200)),
});
type Plan = typeof plans extends fc.Arbitrary<infer T> ? T : never;

const other = (node: string) => (node === 'PMX1' ? 'PMX2' : 'PMX1');

function waitUntil({ wait }: Candidate, what: string, isDone: () => boolean): void {
  for (let waited = 0; !isDone(); waited += 15) {
    if (waited > 2400) throw new Error(`Still waiting until ${what}.`);
    wait(15);
  }
}

function waitUntilReady(one: Candidate, node: string): void {
  const { print, readLog, vmid } = one;
  waitUntil(
    one,
    'the VM responds',
    () =>
      readLog()
        .match(/(UP|DOWN) +on \w+/g)
        ?.at(-1) === `UP   on ${node}`,
  );
  waitUntil(one, 'it is replicated', () =>
    / \d{4}-\d\d-\d\d_\S+ +\S+ +[\d.]+ +0 OK/.test(print(node, 'pvesr status')),
  );
  waitUntil(one, 'HA runs it', () =>
    print(node, 'ha-manager status').includes(`vm:${vmid} (${node}, started)`),
  );
}

/** Without a replica, HA cannot start the VM. That is no failover, and the VM has to be moved back. */
function cutTooEarly(one: Candidate, node: string): void {
  const { type, power, wait, vmid, last } = one;
  type(node, `ha-manager add vm:${vmid}`);
  wait(90);
  power('power-off', node);
  power('power-on', node);
  expect(last()).toBeUndefined();
  type(node, `ha-manager set vm:${vmid} --state disabled`);
  wait(30);
  type(
    node,
    `ha-manager remove vm:${vmid}`,
    `mv /etc/pve/nodes/${other(node)}/qemu-server/${vmid}.conf /etc/pve/qemu-server/`,
  );
  wait(30);
}

function build(one: Candidate, { node, steps, pauses, isHasty }: Plan): void {
  const { solveUntil, type, wait, vmid, storage, minutes } = one;
  solveUntil('vm');
  type(node, `qm create ${vmid} --scsi0 ${storage}:16 --net0 virtio,bridge=vmbr0`);
  if (isHasty) cutTooEarly(one, node);
  const lines = {
    start: `qm start ${vmid}`,
    job: `pvesr create-local-job ${vmid}-0 ${other(node)} --schedule '*/${minutes}'`,
    sync: `pvesr run --id ${vmid}-0`,
    ha: `ha-manager add vm:${vmid} --state started`,
  };
  steps.forEach((step, at) => {
    type(node, lines[step]);
    wait(pauses[at] ?? 0);
  });
}

function takeExam(plan: Plan) {
  const one = candidate(plan.seed);
  const { print, power, wait, measure, passes, open, grade } = one;
  const epochIn = (text: string) => Number(text.match(/\d{10}/g)?.at(-1));
  build(one, plan);
  let node: string = plan.node;
  let byHand = { cutS: 0, snapshotS: 0 };
  for (const { before, off } of plan.cuts) {
    waitUntilReady(one, node);
    wait(before);
    const cutS = epochIn(print('zeuge', 'date +%s'));
    power('power-off', node, 250 + off);
    byHand = { cutS, snapshotS: epochIn(print(other(node), 'zfs list -t snapshot -s creation')) };
    power('power-on', node, 0);
    node = other(node);
    waitUntil(one, 'the failed node is back', () => open().every((task) => /failover|rescue/.test(task)));
  }
  wait(plan.beforeLooking);
  waitUntil(one, 'eight tasks are met', () => open().length <= 2);
  const { cutS, downtimeS, lostS } = measure(other(node));
  expect(passes(downtimeS, lostS)).toBe(true);
  // The log agrees with the clock and the snapshot, and the lessons' way of measuring passes too.
  const replicaAgeS = byHand.cutS - byHand.snapshotS;
  expect(cutS).toBe(byHand.cutS);
  expect(lostS).toBeLessThanOrEqual(replicaAgeS + 1);
  expect(passes(downtimeS, replicaAgeS)).toBe(true);
  const started = print(
    node,
    `journalctl -u pve-ha-lrm -o short-unix | grep 'status vm:${one.vmid} started' | tail -n 1`,
  );
  expect(grade(epochIn(started) - cutS, lostS).mistakes).toEqual({ downtimeS: 'withoutBoot' });
  const wrong = [
    passes(downtimeS + 6, lostS),
    passes(downtimeS - 6, lostS),
    passes(downtimeS, lostS - 4),
    passes(downtimeS, Math.max(lostS, replicaAgeS) + 4),
  ];
  expect(wrong).toEqual([false, false, false, false]);
  return { wasMaster: one.last()?.wasMaster, node, isBeforeFirstWrite: replicaAgeS > lostS + 2 };
}

it('passes figures that were measured as the task describes, and fails wrong ones', {
  timeout: RUNS * 15_000,
}, async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(plans, (plan) => {
      for (const [name, value] of Object.entries(takeExam(plan))) seen.add(`${name} ${value}`);
    }),
    { numRuns: RUNS, endOnFailure: true },
  );
  expect([...seen].sort()).toEqual([
    'isBeforeFirstWrite false',
    'isBeforeFirstWrite true',
    'node PMX1',
    'node PMX2',
    'wasMaster false',
    'wasMaster true',
  ]);
});
