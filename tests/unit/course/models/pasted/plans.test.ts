/** Pastes the pool planner's commands for an existing pool into a working cluster. */

import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect, it } from 'vitest';
import { puzzles } from '../../../../../src/course/models/pool-planner/plan-request.ts';
import { stopgapsOf } from '../../../../../src/course/models/pool-planner/plan-script.ts';
import FromAToB from '../../../../../src/widgets/explorables/zfs/pool-planner/FromAToB.tsx';
import { plannerSandboxStart } from '../../../../../src/widgets/explorables/zfs/pool-planner/terminal-start.ts';
import { WorkingCluster } from './cluster.ts';
import { copiedLines, expectSafePlan, viewOf } from './planner.ts';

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
  const request = { ...puzzles['undo-raidz'], free: puzzles.expand.free };
  const [{ command, placeholder }] = stopgapsOf(viewOf(request).task);
  const cluster = new WorkingCluster(plannerSandboxStart(request), true);
  expect(cluster.paste([command])).toContain('cannot open');
  expect(cluster.paste([command.replace(placeholder, 'sde'), 'zpool wait tank'])).toBe('');
  cluster.run.apply({ kind: 'hardware.fault', fault: { kind: 'pull-disk', host: 'PMX1', disk: 'sdd' } });
  cluster.expectWorking();
});

it('the risk and the stopgap come before the obstacle, and only for a disk that has to stay', () => {
  expect(render(h(FromAToB, { lang: 'en', puzzle: 'undo-raidz' }))).toMatch(
    /ab-answer.*If sdd fails, the whole pool is lost.*zpool attach tank sdd .*only log, cache and spare/s,
  );
  expect(stopgapsOf(viewOf(puzzles['undo-mirror']).task)).toEqual([]);
  expect(stopgapsOf(viewOf(puzzles.parity).task)).toEqual([]);
});
