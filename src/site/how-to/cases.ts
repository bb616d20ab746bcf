/** Lists the cases of a guide: each way to answer its probes, and the steps that each verdict leads to. */
import { type Outline, passingAnswers, probesOf, stepsOf, stopsOf } from '#course/how-to/outline.ts';
import type { Answers } from '#course/how-to/questions.ts';
import { guideState } from '#course/how-to/state.ts';

/** Every way to pass the probes that the page shows, in their order. */
export function answerSets(outline: Outline, answers: Answers = {}): readonly Answers[] {
  const { parts } = guideState(outline, answers);
  const probe = probesOf(outline).find(({ key }) => parts.get(key) === 'open');
  if (!probe) return [answers];
  return passingAnswers(outline, probe).flatMap((answer) =>
    answerSets(outline, { ...answers, [probe.key]: answer }),
  );
}

/** The printed numbers of the steps that can follow the verdict or Resume with this key. */
export function stepsAfter(outline: Outline, part: string): readonly number[] {
  const resumed = probesOf(outline).flatMap((probe) =>
    stopsOf(outline, probe).flatMap(({ key, condition }) => (key === part ? [[probe.key, condition]] : [])),
  );
  const cases = answerSets(outline, Object.fromEntries(resumed))
    .map((answers) => guideState(outline, answers).parts)
    .filter((parts) => parts.get(part) === 'confirmed');
  return stepsOf(outline).flatMap(({ key }, at) =>
    cases.some((parts) => parts.get(key) === 'open') ? at + 1 : [],
  );
}
