/** Estimates how long a lab takes from what it asks the learner to do. */
import type { Lab, LabStep, PaperLab, PaperStep } from '../lab/lab.ts';

const WORDS_PER_MINUTE = 150;
const MINUTES_PER_COMMAND = 0.75;
const MINUTES_PER_FAULT = 1;
const MINUTES_PER_OBSERVATION = 0.75;
const MINUTES_PER_CALCULATION = 1.25;

function stepMinutes(step: LabStep | PaperStep): number {
  const reading = `${step.caption.en} ${step.say.en}`.split(/\s+/).length / WORDS_PER_MINUTE;
  if (!('checks' in step)) return reading + step.questions.length * MINUTES_PER_CALCULATION;
  return (
    reading +
    step.commands.length * MINUTES_PER_COMMAND +
    (step.faults?.length ?? 0) * MINUTES_PER_FAULT +
    (step.questions?.length ?? 0) * MINUTES_PER_OBSERVATION
  );
}

export function labMinutes(lab: Lab | PaperLab): number {
  return lab.minutes ?? Math.ceil(lab.steps.reduce((sum, step) => sum + stepMinutes(step), 1));
}
