/** Tests commands that learners might type from a lab's text alone: alternative solutions count, near misses do not. */

import { describe, expect, it } from 'vitest';
import { playStep } from '#course/exercise/play.ts';
import { parseScriptLine, playLine } from '#course/script/play.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import { loadExercise, loadSetup } from '#site/exercises/index.ts';

/** Plays the solution up to a step, then `lines`. Returns the checks of that step that are not met. */
async function missingAfter(
  id: string,
  stepId: string,
  lines: readonly string[],
): Promise<readonly string[]> {
  const { start, steps } = await loadExercise(id);
  const simulation = await loadSimulation(start, loadSetup);
  const index = steps.findIndex((step) => step.id === stepId);
  for (const step of steps.slice(0, index)) expect(playStep(step, simulation)).toBeUndefined();
  for (const text of lines) {
    const line = parseScriptLine(text);
    if (line) playLine(simulation, line, { session: 'PMX1' });
  }
  return [...steps[index].goals, ...steps[index].guards].flatMap(({ id: check, isMet }) =>
    isMet(simulation.world) ? [] : [check],
  );
}

describe('alternative solutions', () => {
  it.each<[string, string, string[]]>([
    ['LAB-01', 'create', ['PMX1# pvecm create c1 --link1 10.10.20.11 --link0 10.10.10.11']],
    [
      'LAB-04',
      'change',
      ['PMX1# head -c 4M /dev/urandom > /tank/demo/more; zfs snapshot tank/demo@later', '@ advance 1s'],
    ],
    ['LAB-05', 'small', ['PMX1# zfs create -s -b 8k -V 256M z2/v8; zfs set refreservation=auto z2/v8']],
    ['LAB-07', 'move', ['PMX1# zfs create m2/r1; cp /r1/data /m2/r1/; sync; zpool destroy r1']],
    ['LAB-08', 'without', ['zeuge# systemctl disable --now corosync-qnetd', '@ advance 30s']],
    [
      'LAB-09',
      'job',
      ["PMX1# pvesr create-local-job 100-0 PMX2; pvesr update 100-0 --schedule '*:0/5'", '@ advance 2m'],
    ],
    [
      'LAB-10',
      'isolate',
      ['@ fault unplug PMX1 eno1', '@ fault unplug PMX1 eno2', '@ fault unplug PMX1 eno3', '@ advance 90s'],
    ],
  ])('%s, %s: %j', async (id, step, lines) => {
    expect(await missingAfter(id, step, lines)).toEqual([]);
  });
});

describe('near misses, from which the next step could not be done', () => {
  it.each<[string, string, string[], string[]]>([
    ['LAB-01', 'create', ['links'], ['PMX1# pvecm create c1 --link0 10.10.10.12 --link1 10.10.20.12']],
    [
      'LAB-01',
      'create',
      ['free'],
      [
        'PMX2# pvecm create c1 --link0 10.10.10.12 --link1 10.10.20.12',
        'PMX1# pvecm create c1 --link0 10.10.10.11 --link1 10.10.20.11',
      ],
    ],
    [
      'LAB-04',
      'change',
      ['second'],
      ['PMX1# zfs snapshot tank/demo@two; head -c 4M /dev/urandom > /tank/demo/b', '@ advance 10s'],
    ],
    ['LAB-05', 'small', ['double'], ['PMX1# zfs create -b 4k -V 256M z2/v8']],
    ['LAB-07', 'remove', ['right-one'], ['PMX1# zpool remove -w m2 mirror-0']],
    ['LAB-08', 'without', ['service', 'two'], ['PMX1# pvecm qdevice remove', '@ advance 10s']],
    ['LAB-08', 'without', ['host-off'], ['zeuge# poweroff', '@ advance 60s']],
    ['LAB-09', 'job', ['interval'], ['PMX1# pvesr create-local-job 100-0 PMX2', '@ advance 2m']],
    ['LAB-10', 'isolate', ['cut-off', 'ended'], ['PMX1# poweroff', '@ advance 5m']],
    [
      'LAB-10',
      'isolate',
      ['cut-off'],
      ['PMX1# for i in eno1 eno2 eno3; do ip link set $i down; done', '@ advance 3m'],
    ],
    [
      'LAB-11',
      'plug',
      ['off'],
      ['@ fault power-off PMX1', '@ advance 4m', '@ fault power-on PMX1', '@ advance 10s'],
    ],
  ])('%s, %s lacks %j', async (id, step, missing, lines) => {
    expect(await missingAfter(id, step, lines)).toEqual(missing);
  });
});
