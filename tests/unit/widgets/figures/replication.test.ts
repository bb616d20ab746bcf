/** The replication figures beside the full simulator. */

import { describe, expect, it } from 'vitest';
import { localJobs } from '#simulator/replication/due.ts';
import { FIGURES } from '#widgets/figures/replication/ReplicationFigures.tsx';
import { startPair, wait } from '../../simulator/guests-on-zfs.ts';
import { htmlIn } from '../../support/language.ts';
import { openShell } from '../../support/shell.ts';
import { frameOf, restAfter, stopsFrom, textsIn, withAction } from './frames.ts';

const START = { time: 0, actions: [] };
const lossIn = (frame) =>
  textsIn(frame)
    .filter((text) => text.endsWith(' lost'))
    .map((text) => text.replace(/^\d+ kept, /, ''));
const replicaIn = (frame) => textsIn(frame).find((text) => text.startsWith('Replica:'));

describe('the figure on a crash', () => {
  const figure = FIGURES.crash;
  const crashAt = (moment) => frameOf(figure, stopsFrom(figure, withAction(moment, 'plug')).at(-1));

  it('lets the keyboard step to before, during and after a run, again and again', () => {
    const steps = stopsFrom(figure, START).slice(1, 31);
    const shown = steps.map((step) => [frameOf(figure, step).handles[0].name, ...lossIn(crashAt(step))]);
    const round = [
      ['Pull the plug on PMX1, just before a replication run', '5 lost', '4:50\u00a0min lost'],
      ['Pull the plug on PMX1, during a replication run', '6 lost', '5:30\u00a0min lost'],
      ['Pull the plug on PMX1, just after a replication run', '1 lost', '1:10\u00a0min lost'],
    ];
    expect(shown).toEqual(Array.from({ length: 10 }, () => round).flat());
  });

  it('loses exactly the orders that existed only on PMX1, and reopens the shop beside the QDevice', () => {
    for (let time = 0; time < 12; time += 0.37) {
      const moment = { time, actions: [] };
      const [single] = /\d+/.exec(frameOf(figure, moment).detail);
      const crashed = crashAt(moment);
      expect(crashed.result).toMatch(new RegExp(`^${single} confirmed order`));
      expect(textsIn(crashed)).toEqual(
        expect.arrayContaining(['QDevice', 'closed', 'open', '2:55\u00a0min']),
      );
    }
  });

  it.each([200, 3600, 86_400])('keeps its numbers short and its picture small after %d seconds', (time) => {
    const frame = frameOf(figure, { time, actions: [] });
    expect(textsIn(frame).filter((text) => /^\d{3,}$/.test(text))).toEqual([]);
    expect(htmlIn('en', frame.picture).length).toBeLessThan(
      2 * htmlIn('en', frameOf(figure, START).picture).length,
    );
  });

  it('shows slides a crash after, before and during a run', () => {
    expect(figure.states.map((state) => frameOf(figure, state).result[0])).toEqual(['1', '5', '6']);
  });
});

describe('the figure on failed runs', () => {
  const figure = FIGURES['failed-runs'];

  it('fails its runs when the simulator does, and keeps the same replica', () => {
    const simulation = startPair();
    const state = () => localJobs(simulation.world, 'PMX1')[0].state;
    openShell(simulation).type('PMX1', "pvesr create-local-job 100-0 PMX2 --schedule '*/5'", 3000);
    wait(simulation, 7);
    const syncedS = state().last_sync;
    simulation.apply({ kind: 'hardware.fault', fault: { kind: 'unplug', host: 'PMX1', nic: 'eno1' } });
    const failures = new Map();
    for (let minute = 0; minute < 30; minute++) {
      wait(simulation, 1);
      const { fail_count: count, last_try: triedS } = state();
      if (count > 0) failures.set(count, Math.floor((triedS - syncedS) / 60));
    }
    expect(state().last_sync).toBe(syncedS);

    const frames = stopsFrom(figure, withAction(START, 'cut')).map((stop) => frameOf(figure, stop));
    const minutesAtRisk = (frame) =>
      Number.parseInt(
        textsIn(frame).find((text) => text.endsWith('on PMX1')),
        10,
      );
    const shown = frames
      .slice(1, -1)
      .map((frame) => [Number.parseInt(frame.result, 10), minutesAtRisk(frame)]);
    expect(shown).toEqual([...failures]);
    expect(new Set(frames.map(replicaIn))).toEqual(new Set(['Replica: 5 orders']));
  });

  it('loses more than half an hour, where the same crash without failed runs loses minutes', () => {
    const failed = ['34 lost', '33:45\u00a0min lost'];
    expect(lossIn(frameOf(figure, restAfter(figure, 'cut', 'plug')))).toEqual(failed);
    expect(figure.states.map((state) => lossIn(frameOf(figure, state)))).toEqual([
      ['4 lost', '3:45\u00a0min lost'],
      failed,
    ]);
  });
});
