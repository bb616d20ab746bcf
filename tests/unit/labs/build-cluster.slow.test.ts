/** The build guide's checks of the cables, and what "My cluster" says about the cluster that it leaves behind. */
import { expect, it } from 'vitest';
import { runFrom } from '#course/judge/baseline.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { checkReachability } from '#shell/programs/network/reach.ts';
import { loadGuide } from '#site/how-to/files.ts';
import { playVariant } from '#tools/exercise/matrix.ts';
import { collect } from '../my-cluster/lab-check/builds.ts';
import { clusterOf, rowsOf } from '../my-cluster/support.ts';

it.each([
  ['example', 'PMX1'],
  ['other-names', 'hv-b'],
])('the build guide leaves no risk but the unsimulated bond (%s)', (variant, node) => {
  const simulations = [];
  const onCommand = (_action, _command, { simulation }) => {
    simulations.push(simulation);
    return () => {};
  };
  expect(playVariant(loadGuide('build-cluster'), variant, { onCommand }).problems).toEqual([]);
  const cluster = clusterOf(collect(simulations.at(-1).snapshot(), node));
  const risks = risksOf(cluster, rowsOf(cluster)).map(({ code, severity }) => `${severity} ${code}`);
  expect(risks).toEqual(['note clientNetwork']);
});

it.each([
  ['crossed-links', ['100%', '100%']],
  ['crossed-link0-copy', ['100%', '0%']],
  ['crossed-link1-copy', ['0%', '100%']],
])('its pings find cables that answer a plain ping (%s)', (variant, losses) => {
  const pings = [];
  const onCommand = ({ step }, _command, { simulation }) => {
    if (step.id !== 'ping') return () => {};
    const plain = ['10.10.10.12', '10.10.20.12', '10.10.30.12'].map(
      (address) => checkReachability(simulation.world, 'PMX1', address).kind,
    );
    return (output: string) => pings.push({ plain, losses: output.match(/\d+%/g) });
  };
  expect(playVariant(loadGuide('build-cluster'), variant, { onCommand }).problems).toEqual([]);
  expect(pings).toEqual([{ plain: ['answers', 'answers', 'answers'], losses }]);
});

it('resets no node if a cable of its test takes both links down', () => {
  const resets = new Map<string, boolean>();
  const onCommand = ({ step }, _command, { simulation }) => {
    if (resets.has(step.id) || !['disarm', 'cable', 'cable1', 'copy-cable'].includes(step.id))
      return () => {};
    const copy = runFrom(simulation.snapshot());
    for (const nic of ['eno2', 'eno3'])
      copy.apply({ kind: 'hardware.fault', fault: { kind: 'unplug', host: 'PMX1', nic } });
    const boots = Array.from({ length: 30 }, () => {
      copy.apply({ kind: 'advance', ms: 10_000 });
      return [copy.world.os.PMX1.boot, copy.world.os.PMX2.boot];
    });
    resets.set(
      step.id,
      boots.flat().some((boot) => boot !== 'up'),
    );
    return () => {};
  };
  // The second node has an HA guest too, and so an armed watchdog.
  const guide = loadGuide('build-cluster');
  const steps = guide.guide.steps.map((step) =>
    step.id === 'ha'
      ? {
          ...step,
          solution: `{second}# qm create 200 && ha-manager add vm:200\n@ advance 1m\n${step.solution}`,
        }
      : step,
  );
  const { problems } = playVariant({ ...guide, guide: { ...guide.guide, steps } }, 'example', { onCommand });
  expect(problems).toEqual([]);
  // Before the command that disarms HA, the same fault does reset a node.
  expect(Object.fromEntries(resets)).toEqual({
    disarm: true,
    cable: false,
    cable1: false,
    'copy-cable': false,
  });
});
