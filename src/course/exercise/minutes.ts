/** Estimates how long a lab takes from what it asks the learner to do. */
import type { Exercise, Step } from './exercise.ts';

const WORDS_PER_MINUTE = 150;
const MINUTES_PER_COMMAND = 0.75;
const MINUTES_PER_FAULT = 1;
const MINUTES_PER_OBSERVATION = 0.75;
const MINUTES_PER_CALCULATION = 1.25;

function stepMinutes({ task, done, solution, questions, prediction }: Step, isOnPaper: boolean): number {
  const count = (kind: string) => solution.filter((line) => line.kind === kind).length;
  return (
    `${task} ${done}`.split(/\s+/).length / WORDS_PER_MINUTE +
    count('command') * MINUTES_PER_COMMAND +
    count('fault') * MINUTES_PER_FAULT +
    (questions.length + (prediction ? 1 : 0)) *
      (isOnPaper ? MINUTES_PER_CALCULATION : MINUTES_PER_OBSERVATION)
  );
}

export function labMinutes({ minutes, start, steps }: Exercise): number {
  return minutes ?? Math.ceil(steps.reduce((sum, step) => sum + stepMinutes(step, !start), 1));
}
