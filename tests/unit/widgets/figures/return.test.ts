/** What the figures say about the last orders when PMX1 returns, beside the full simulator. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { playSession } from '#site/sessions/play-session.ts';
import { FIGURES as HA } from '#widgets/figures/ha/HaFigures.tsx';
import { FIGURES } from '#widgets/figures/replication/ReplicationFigures.tsx';
import { frameOf, restAfter, stopsFrom, textsIn, withAction } from './frames.ts';

const START = { time: 0, actions: [] };
const GUIDE = parse(readFileSync('labs/how-to/after-failover/exercise.yaml', 'utf8'));

/** The commands of a step of the guide "After a failover", for its example cluster. */
const guideStep = (name) =>
  GUIDE.steps
    .find(({ id }) => id === name)
    .solution.replace(/\{(\w+)\}/g, (_, key) => GUIDE.guide.names[key]?.example ?? { type: 'vm' }[key])
    .trim()
    .split('\n');

const SWITCH_ON = ['@ fault power-on PMX1', '@ advance 35m'];
const PREFER = 'PMX1# ha-manager rules add node-affinity home --resources vm:100 --nodes PMX1:2,PMX2:1';

/** Where the writes since the last run are in the end, and where the shop runs. A snapshot marks the writes. */
function simulated(afterFailover, setup = []) {
  const list = (node) => `${node}# zfs list -H -t all -o name`;
  const steps = playSession({
    start: 'pair-qdevice',
    stage: 'replication',
    lines: [
      'PMX1# ha-manager add vm:100',
      ...setup,
      '@ advance 1m',
      'PMX1# zfs snapshot tank/vm-100-disk-0@unreplicated',
      '@ fault power-off PMX1',
      '@ advance 5m',
      ...afterFailover,
      'PMX2# ls /etc/pve/nodes/*/qemu-server/100.conf',
      list('PMX1'),
      list('PMX2'),
    ],
  });
  const [config, first, second] = steps.slice(-3).map(({ output }) => output);
  return {
    node: /PMX\d/.exec(config)[0],
    kept: `${first}${second}`.match(/\S+(?=@unreplicated)/g) ?? [],
    disksOnFirst: first.match(/^\S*vm-100-disk-0$/gm).length,
  };
}

const ordersIn = (frame) =>
  textsIn(frame)
    .filter((text) => /^\d+$/.test(text))
    .map(Number);
const copiesOf = (frame, orders) =>
  orders.map((order) => ordersIn(frame).filter((one) => one === order).length);

describe.each(['wide', 'narrow'])('the return of PMX1 (%s)', (layout) => {
  const shown = (figure, ...actions) => frameOf(figure, restAfter(figure, ...actions), 'en', layout);

  it('starts with the orders that a crash in the first frame of the figure before loses', () => {
    for (const frame of [shown(FIGURES.crash, 'plug'), shown(FIGURES.return), shown(HA.rule, 'plug')])
      expect(copiesOf(frame, [5, 6, 7, 8])).toEqual([2, 1, 1, 1]);
  });

  it('wipes them when PMX1 is just switched on, as the simulator does', () => {
    expect(simulated(SWITCH_ON)).toEqual({ node: 'PMX2', kept: [], disksOnFirst: 1 });
    const frame = shown(FIGURES.return, 'on');
    expect(copiesOf(frame, [5, 6, 7, 8, 9])).toEqual([2, 0, 0, 0, 2]);
    expect(frame.result).toBe('Orders 6 to 8 are lost for good.');
  });

  it('keeps them only on the old disk after a rescue, as the guide does in the simulator', () => {
    const rescue = [...guideStep('protect'), ...SWITCH_ON, ...guideStep('rescue'), ...guideStep('resume')];
    expect(simulated([...rescue, '@ advance 15m'], [PREFER])).toEqual({
      node: 'PMX2',
      kept: ['tank/old-vm-100-disk-0'],
      disksOnFirst: 2,
    });
    const frame = shown(FIGURES.return, 'rescue');
    expect(copiesOf(frame, [5, 6, 7, 8, 9])).toEqual([3, 1, 1, 1, 2]);
    expect(textsIn(frame)).toEqual(expect.arrayContaining(['Old disk', 'New replica', '3 orders missing']));
  });

  it('wipes them in a failback, as the simulator does', () => {
    expect(simulated(SWITCH_ON, [PREFER])).toEqual({ node: 'PMX1', kept: [], disksOnFirst: 1 });
    const frame = shown(HA.rule, 'plug', 'on');
    expect(copiesOf(frame, [5, 6, 7, 8])).toEqual([2, 0, 0, 0]);
    expect(textsIn(frame)).toEqual(expect.arrayContaining(['on PMX1', '3 lost']));
  });
});

it('pauses replication before PMX1 is on, and resumes it only once the old disk is set aside', () => {
  const figure = FIGURES.return;
  const steps = stopsFrom(figure, withAction(START, 'rescue')).slice(1);
  const signs = steps.map((stop) =>
    ['PMX1 is off', 'is paused', 'Old disk'].filter((text) => textsIn(frameOf(figure, stop)).includes(text)),
  );
  expect(signs).toEqual([['PMX1 is off', 'is paused'], ['is paused'], ['Old disk'], ['Old disk']]);
});
