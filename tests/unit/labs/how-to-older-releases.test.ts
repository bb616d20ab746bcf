/** Tests the alternative commands that the how-to guides give for older releases. */
import { expect, it } from 'vitest';
import { hasHappened, outagesOf } from '../../../src/course/exercise/facts/since-start.ts';
import { playStep } from '../../../src/course/exercise/play.ts';
import { parseSolution } from '../../../src/course/script/script.ts';
import { loadSimulation } from '../../../src/course/start/simulation.ts';
import { loadExercise, loadSetup } from '../../../src/site/exercises/index.ts';

const NODES = ['PMX1', 'PMX2'];
const onEveryNode = (verb: string) =>
  ['pve-ha-lrm', 'pve-ha-crm']
    .flatMap((unit) => NODES.map((node) => `${node}# systemctl ${verb} ${unit}`))
    .join('\n');

it.each(['8.4', '7.3'])('stopping the HA services prevents fencing on Proxmox VE %s', async (release) => {
  const { start, steps } = await loadExercise('network-maintenance');
  const simulation = await loadSimulation({ ...start, release }, loadSetup);
  const instead = { disarm: onEveryNode('stop'), arm: `@ fault heal\n@ advance 1m\n${onEveryNode('start')}` };
  for (const step of steps) {
    const solution = instead[step.id] ? parseSolution(instead[step.id]) : step.solution;
    expect(playStep({ ...step, solution }, simulation), step.id).toBeUndefined();
    if (step.id === 'disarm') expect(outagesOf(simulation.world, '100')).toEqual([]);
  }
  expect(NODES.filter((node) => hasHappened(simulation.world, 'ha.watchdog-expired', node))).toEqual([]);
});
