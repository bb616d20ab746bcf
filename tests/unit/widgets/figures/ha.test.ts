/** The figures on HA beside the full simulator. */
import { describe, expect, it } from 'vitest';
import { locateGuest } from '#simulator/guests/config.ts';
import { isAnswering } from '#simulator/guests/heartbeat.ts';
import { FIGURES } from '#widgets/figures/ha/HaFigures.tsx';
import { power, startPair, wait } from '../../simulator/guests-on-zfs.ts';
import { openShell } from '../../support/shell.ts';
import { frameOf, reachableMoments, restAfter, textsIn } from './frames.ts';

const command = (line) => (simulation) => openShell(simulation).type('PMX1', line, 3000).text;

/** What each of the reader's actions, and each figure's setup, does to the simulated cluster. */
const STEPS = {
  plug: (simulation) => power(simulation, 'PMX1', 'off'),
  on: (simulation) => power(simulation, 'PMX1', 'on'),
  add: command('ha-manager add vm:100 --state started'),
  enable: command('ha-manager crm-command node-maintenance enable PMX1'),
  disable: command('ha-manager crm-command node-maintenance disable PMX1'),
  replicate: command("qm set 100 --onboot 1; pvesr create-local-job 100-0 PMX2 --schedule '*/5'"),
  prefer: command('ha-manager rules add node-affinity home --resources vm:100 --nodes PMX1:2,PMX2:1'),
  testVm: command('qm create 101 --name test; qm start 101'),
};

function play(simulation, step) {
  const fromMs = simulation.nowMs;
  STEPS[step](simulation);
  wait(simulation, 8);
  const { world } = simulation;
  return {
    node: locateGuest(world, '100').node,
    isOpen: isAnswering(world.guests, '100'),
    hasBooted: world.events.some((event) => event.type === 'guests.started' && event.atMs > fromMs),
  };
}

function simulationAfter(...steps) {
  const simulation = startPair();
  for (const step of ['replicate', ...steps]) play(simulation, step);
  return simulation;
}

/** What the figure shows of the last of these actions. A shop that is not on the list cannot leave PMX1. */
function shown(figure, actions) {
  const rest = restAfter(figure, ...actions);
  const texts = textsIn(frameOf(figure, rest));
  let hasBooted = false;
  for (let time = rest.actions.at(-1).at; time < rest.time; time += 0.2)
    hasBooted ||= textsIn(frameOf(figure, { ...rest, time })).includes('starting');
  return { node: texts.includes('on PMX2') ? 'PMX2' : 'PMX1', isOpen: texts.includes('open'), hasBooted };
}

describe.each([
  ['resource', [], ['plug', 'on', 'add', 'plug']],
  ['rule', ['add', 'prefer'], ['plug', 'on']],
  ['maintenance', ['add'], ['enable', 'disable', 'enable']],
])('the figure %s', (view, setup, actions) => {
  const figure = FIGURES[view];

  it('runs, restarts and migrates the shop as the simulator does', () => {
    const simulation = simulationAfter(...setup);
    const simulated = actions.map((action) => play(simulation, action));
    expect(actions.map((_, at) => shown(figure, actions.slice(0, at + 1)))).toEqual(simulated);
  });

  it('offers these actions one after the other, and always shows the QDevice', () => {
    const frames = actions.map((_, at) => frameOf(figure, restAfter(figure, ...actions.slice(0, at))));
    expect(frames.flatMap(({ handles }) => handles.map(({ action }) => action))).toEqual(actions);
    for (const frame of frames) expect(textsIn(frame)).toContain('QDevice');
  });
});

it('offers to turn on HA only while the shop is open', () => {
  const frames = reachableMoments(FIGURES.resource, 4).map((moment) => frameOf(FIGURES.resource, moment));
  const offering = frames.filter(({ handles }) => handles.some(({ action }) => action === 'add'));
  expect(offering.map((frame) => textsIn(frame).includes('open'))).toEqual([true]);
});

it('leaves a guest without HA on the node in maintenance, as the simulator does', () => {
  expect(locateGuest(simulationAfter('add', 'testVm', 'enable').world, '101').node).toBe('PMX1');
  const { detail } = frameOf(FIGURES.maintenance, restAfter(FIGURES.maintenance, 'enable'));
  expect(detail).toContain('stays on PMX1');
});

it.each(['wide', 'narrow'])('marks that guest only during the maintenance (%s)', (layout) => {
  const figure = FIGURES.maintenance;
  const isMarked = (actions) =>
    textsIn(frameOf(figure, restAfter(figure, ...actions), 'en', layout)).includes('left behind');
  expect([[], ['enable'], ['enable', 'disable']].map(isMarked)).toEqual([false, true, false]);
});
