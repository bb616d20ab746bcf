/** Pastes the pool planner's commands for an existing pool into a working cluster. */

import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect, it } from 'vitest';
import { expansionOptionOf } from '#course/models/expand-pool/options.ts';
import { gameOfRequest, puzzles } from '#course/models/expand-pool/plan-request.ts';
import { sandboxStart } from '#widgets/explorables/zfs/expand-pool/Details.tsx';
import FromAToB from '#widgets/explorables/zfs/expand-pool/FromAToB.tsx';
import { planFeedback } from '#widgets/explorables/zfs/expand-pool/plan-text.ts';
import { viewOf } from '../expand-pool/planned.ts';
import { WorkingCluster } from './cluster.ts';
import { copiedLines, expectSafePlan, plannerSandboxStart } from './planner.ts';

it.each(['2.4', '0.8'] as const)(
  'larger disks are resilvered one after the other on OpenZFS %s',
  (version) => {
    const request = { ...puzzles.swap, version };
    expect(expectSafePlan(request, true)).toEqual(['replace', 'replace', 'grow']);
    const cluster = new WorkingCluster(plannerSandboxStart(request), true);
    const first = copiedLines(viewOf(request)).slice(0, 1);
    expect(cluster.paste([...first, 'zpool status tank'])).toMatch(/scan: resilvered.*sdc/s);
  },
);

it('no step follows one that has failed', () => {
  const cluster = new WorkingCluster(plannerSandboxStart(puzzles.swap), true, ['@ fault pull-disk PMX1 sdc']);
  expect(cluster.paste(copiedLines(viewOf(puzzles.swap)))).toContain('sdc');
  expect(cluster.paste(['zpool status tank']).match(/sd[a-z]/g)).toEqual(['sda', 'sdb']);
});

it('the stopgap for a disk beside a RAIDZ lets the pool survive that disk', () => {
  const { next, plan } = expansionOptionOf(gameOfRequest(puzzles['undo-raidz']), 'protect');
  const cluster = new WorkingCluster(sandboxStart(next), true);
  expect(copiedLines(plan)).toEqual(['zpool attach -w tank sdd sde']);
  expect(cluster.paste(copiedLines(plan))).toBe('');
  cluster.run.apply({ kind: 'hardware.fault', fault: { kind: 'pull-disk', host: 'PMX1', disk: 'sdd' } });
  cluster.expectWorking();
});

it('the risk and the stopgap come with the obstacle, and only for a disk that has to stay', () => {
  expect(render(h(FromAToB, { lang: 'en', puzzle: 'undo-raidz' }))).toMatch(
    /pool-feedback.*only log, cache and spare.*the whole pool is lost, so mirror it now/s,
  );
  for (const puzzle of [puzzles['undo-mirror'], puzzles.parity])
    expect(planFeedback('en', viewOf(puzzle)).body).not.toContain('mirror it');
});
