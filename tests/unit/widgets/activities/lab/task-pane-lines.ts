/** Estimates how much room a step's texts take in the guide. */
import type { Exercise, Step } from '#course/exercise/exercise.ts';

/** About as many characters fit into a line. The last line of a text is half empty on average. */
const LINE_LENGTH = 45;

export const linesOf = (texts: readonly (string | undefined)[]): number =>
  texts.filter(Boolean).reduce((sum, text) => sum + text.length / LINE_LENGTH + 0.5, 0);

/** The texts of the guide when a step opens. */
export function openingTexts({ title, idea, task, prediction, goals, questions }: Step) {
  const work = goals.length > 0 ? goals : questions.slice(0, 1);
  const rest = prediction ? [prediction, ...prediction.options] : work;
  return [title, idea, task, ...rest.map(({ text }) => text)];
}

export const firstStepLines = ({ intro, steps }: Exercise): number =>
  linesOf([intro, ...openingTexts(steps[0])]);
