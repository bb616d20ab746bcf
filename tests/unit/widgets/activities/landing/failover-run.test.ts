import { expect, it } from 'vitest';
import { FailoverRun } from '#widgets/activities/landing/failover-run.ts';
import { clusterView } from '#widgets/workbench/picture/model/index.ts';

/** Presses the main button and lets the clock run until it stops. */
function playNextFault(run: FailoverRun) {
  const { nextFault: fault, world } = run;
  if (!fault || !world) throw new Error('The cluster is not awake.');
  run.apply({ kind: 'hardware.fault', fault });
  let pageMs = 0;
  for (; run.phase.value === 'running'; pageMs += 50) run.tick(50);
  return { pageMs, view: clusterView(world, 'en') };
}

it('fails over within ten seconds of page time, recovers, and fails back', async () => {
  const run = new FailoverRun();
  await run.wake();
  const { pageMs, view } = playNextFault(run);
  expect(pageMs).toBeLessThan(10_000);
  expect(view.summary?.text).toContain('VM 100 is now running on PMX2');
  expect(view.summary?.counters[0]?.ms).toBe(Math.round(run.nowMs.value / 1000) * 1000);
  expect(playNextFault(run).view.replication).toMatchObject({
    tone: 'healthy',
    toFirst: true,
    toSecond: false,
  });
  expect(playNextFault(run).view.summary?.text).toContain('VM 100 is now running on PMX1');
  run.reset();
  expect(run.nextFault).toEqual({ kind: 'power-off', host: 'PMX1' });
});

it('stops by itself when no failover is possible', async () => {
  const run = new FailoverRun();
  await run.wake();
  run.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'zeuge' } });
  expect(playNextFault(run).view.summary?.text).toBe('No node has quorum, so VM 100 cannot start.');
});

it.each(['de', 'en'])('calls the QDevice by the name that the picture shows (%s)', async (lang) => {
  const run = new FailoverRun();
  await run.wake();
  run.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'zeuge' } });
  while (run.phase.value === 'running') run.tick(500);
  const { text } = clusterView(run.world, lang).summary;
  expect(text).toContain('QDevice');
  expect(text).not.toContain('zeuge');
});
