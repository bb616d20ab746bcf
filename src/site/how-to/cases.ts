/** Lists the cases of a guide: each way to answer its checks, and the steps that each verdict leads to. */
import { checksOf, type Outline, passingAnswers, stepsOf, stopsOf } from '../../course/how-to/outline.ts';
import type { Answers } from '../../course/how-to/questions.ts';
import { guideState } from '../../course/how-to/state.ts';

/** Every way to pass the checks that the page shows, in their order. */
export function answerSets(outline: Outline, answers: Answers = {}): readonly Answers[] {
  const { parts } = guideState(outline, answers);
  const check = checksOf(outline).find(({ key }) => parts.get(key) === 'open');
  if (!check) return [answers];
  return passingAnswers(outline, check).flatMap((answer) =>
    answerSets(outline, { ...answers, [check.key]: answer }),
  );
}

/** For paper, where every step has its number: those of the steps that can follow the verdict or Resume with this key. */
export function stepsAfter(outline: Outline, part: string): readonly number[] {
  const resumed = checksOf(outline).flatMap((check) =>
    stopsOf(outline, check).flatMap(({ key, condition }) => (key === part ? [[check.key, condition]] : [])),
  );
  const cases = answerSets(outline, Object.fromEntries(resumed))
    .map((answers) => guideState(outline, answers).parts)
    .filter((parts) => parts.get(part) === 'confirmed');
  return stepsOf(outline).flatMap(({ key }, at) =>
    cases.some((parts) => parts.get(key) === 'open') ? at + 1 : [],
  );
}
