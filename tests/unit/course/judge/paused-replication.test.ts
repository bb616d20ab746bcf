import { describe, expect, it } from 'vitest';
import { runSync } from '#course/base/task.ts';
import type { World } from '#course/exercise/exercise.ts';
import { harmsOfFinished } from '#course/judge/avoidable-harms.ts';
import { stepBaseline } from '#course/judge/step-baseline.ts';
import { exerciseOf, PAIR, stateAfter, WORDING } from './support.ts';

/** The harms to the replication of VM 100 that the script does, if the sample solution changes nothing. */
function harmsOf(script: string, start: World): string[] {
  const baseline = stepBaseline(
    exerciseOf([{ solution: 'PMX2# true', goals: [GOAL] }]),
    start,
    WORDING.sentences,
  );
  return runSync(harmsOfFinished(baseline, stateAfter(script, start)))
    .filter(({ text }) => text.includes('100'))
    .map(({ id }) => id)
    .filter((id) => ['unreplicated', 'fewer-replicas', 'job-removed'].includes(id));
}

const GOAL = { id: 'up', 'host-up': 'PMX2' };
const DISABLE = 'PMX2# pvesr disable 100-0';
const MOVE = 'PMX2# mv /etc/pve/nodes/PMX1/qemu-server/100.conf /etc/pve/nodes/PMX2/qemu-server/';
const START = 'PMX2# qm start 100\n@ advance 2m';
const SYNCED = stateAfter('PMX1# pvesr run --id 100-0\n@ advance 3m', PAIR).world;

describe('after the source has failed', () => {
  const failed = stateAfter('@ fault power-off PMX1\n@ advance 2m', SYNCED).world;

  it('a disabled job is no harm, whether or not the replica has started', () => {
    expect(harmsOf(`${DISABLE}\n${MOVE}`, failed)).toEqual([]);
    expect(harmsOf(`${DISABLE}\n${MOVE}\n${START}`, failed)).toEqual([]);
  });

  it('a deleted job is harm', () => {
    expect(harmsOf(`${MOVE}\n${START}\nPMX2# pvesr delete 100-0 --force`, failed)).toEqual(['unreplicated']);
    expect(harmsOf(`${DISABLE}\n${MOVE}\n${START}\nPMX2# pvesr delete 100-0`, failed)).toEqual([
      'unreplicated',
    ]);
  });

  it('a job that stays disabled when its target is back is harm', () => {
    const script = `${DISABLE}\n${MOVE}\n${START}\n@ fault power-on PMX1`;
    expect(harmsOf(script, failed)).toEqual(['unreplicated']);
  });

  it('a job that was disabled at the start is never held against the learner', () => {
    const paused = stateAfter(`${DISABLE}\n${MOVE}\n${START}`, failed).world;
    expect(harmsOf('@ fault power-on PMX1', paused)).toEqual([]);
  });

  it('the reason ends once the target has been replicated to again', () => {
    const back = `${MOVE}\n${START}\n@ fault power-on PMX1\n@ advance 3m\nPMX2# pvesr run --id 100-0`;
    expect(
      harmsOf(`${back}\n@ advance 2m\n@ fault power-off PMX1\n@ advance 1m\n${DISABLE}`, failed),
    ).toEqual(['unreplicated']);
  });
});

it('a disabled job is harm if its target is down, but has only an older copy', () => {
  const script = 'PMX1# pvesr disable 100-0\n@ fault power-off PMX2';
  expect(harmsOf(script, SYNCED)).toEqual(['unreplicated']);
});
