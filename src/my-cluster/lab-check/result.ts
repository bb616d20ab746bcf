/** The outcome of judging an exercise from pasted output, and the part of it that the saved progress keeps. */
import type { Exercise } from '#course/exercise/exercise.ts';
import type { PastedResult } from '#course/progress/sections.ts';
import type { Blind } from './observation.ts';

export const VERDICTS = ['met', 'unmet', 'unseen', 'byHand'] as const;
/**
 * A goal's result. `unseen`: this output was not enough to judge it. `byHand`: no pasted output can show it, so the
 * learner must check it manually.
 */
export type Verdict = (typeof VERDICTS)[number];

export interface TaskGoal {
  /** The goal's id, in the form `step/goal`. */
  readonly key: string;
  readonly text: string;
  /** The goal's result; absent until output has been checked. */
  readonly verdict?: Verdict | undefined;
  /** Advice for a goal that is not met. */
  readonly advice?: readonly string[];
  /**
   * The reasons why the goal could not be judged. `evidence` then lists the commands that show it on the real
   * cluster.
   */
  readonly blind?: readonly Blind[];
  readonly evidence?: readonly string[];
}

export interface Task {
  readonly id: string;
  readonly title: string;
  readonly task: string;
  /** The step's last hint, which has its commands. */
  readonly hint: string | undefined;
  readonly goals: readonly TaskGoal[];
}

/**
 * Returns the result to save in the saved progress. It holds only goal ids, so no name or address from the pasted
 * output is stored.
 */
export function storedResult(tasks: readonly Task[], checkedAt: number): PastedResult {
  const goals = tasks.flatMap((task) => task.goals);
  const keysOf = (wanted: Verdict) => goals.filter(({ verdict }) => verdict === wanted).map(({ key }) => key);
  return {
    checkedAt,
    met: keysOf('met'),
    unmet: keysOf('unmet'),
    unseen: keysOf('unseen'),
    byHand: keysOf('byHand'),
  };
}

export function withStoredVerdicts(tasks: readonly Task[], result: PastedResult): Task[] {
  const verdictOf = (key: string) => VERDICTS.find((verdict) => result[verdict].includes(key));
  return tasks.map((task) => ({
    ...task,
    goals: task.goals.map((goal) => ({ ...goal, verdict: verdictOf(goal.key) })),
  }));
}

/** The steps of an exercise as tasks that have not been checked. */
export function tasksOf({ steps }: Exercise): Task[] {
  return steps.map(({ id, title, task, hints, goals }) => ({
    id,
    title,
    task,
    hint: hints.at(-1),
    goals: goals.map((goal) => ({ key: `${id}/${goal.id}`, text: goal.text })),
  }));
}
