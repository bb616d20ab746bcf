/** Clusters to judge, and the states that a learner's commands lead to. */
import type { World } from '#course/exercise/exercise.ts';
import { type RunState, runFrom } from '#course/judge/baseline.ts';
import type { PossibleHarm } from '#course/judge/harm.ts';
import { runAtOnce } from '#course/script/run.ts';
import { parseSolution } from '#course/script/script.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { checkSentences } from '#widgets/ui/text/check-sentences.ts';
import { customExercise } from '../assignment/own-exercise.ts';

export const WORDING = { lang: 'en', sentences: checkSentences('en') } as const;

/** An exercise whose steps have these fields, and a goal that is always met. */
export function exerciseOf(steps: readonly object[], start: object = { cluster: 'pair' }) {
  const goals = [{ id: 'up', 'host-up': 'PMX1' }];
  return customExercise(
    steps.map((step, at) => ({ id: `step-${at}`, solution: 'PMX1# true', goals, ...step })),
    { start },
  ).exercise;
}

export function worldOf(start: object): World {
  const run = simulationOf(exerciseOf([{}], start).start);
  for (const host of Object.keys(run.world.hardware.hosts))
    run.apply({ kind: 'shell.open', session: host, host });
  return run.world;
}

/** Two nodes and a QDevice. The pool `tank` holds a replicated VM, a container and the file `a/report`. */
export const PAIR = worldOf({
  cluster: 'pair-qdevice',
  workload: {
    pools: [{ name: 'tank', vdevs: 'mirror sda sdb', storage: 'vmdata' }],
    guests: [
      {
        id: 100,
        type: 'vm',
        name: 'web',
        memoryMib: 1024,
        storage: 'vmdata',
        diskGib: 8,
        replication: { schedule: '*/30' },
      },
      { id: 101, type: 'ct', name: 'dns', memoryMib: 512, storage: 'vmdata', diskGib: 1 },
    ],
  },
  setup: 'PMX1# zfs create tank/a; echo 1 > /tank/a/report; zpool sync; qm set 100 --scsi1 vmdata:1',
});

/** The state after the script, which leaves `start` as it is. */
export function stateAfter(script: string, start = PAIR): RunState {
  const run = runFrom(start);
  const failure = runAtOnce(
    parseSolution(script, () => undefined),
    run,
    { isStrict: true },
  );
  if (failure) throw new Error(JSON.stringify(failure));
  return { world: run.world, entries: run.journal.entries };
}

export const textsOf = (harms: readonly Pick<PossibleHarm, 'text'>[]): string[] =>
  harms.map(({ text }) => text);
