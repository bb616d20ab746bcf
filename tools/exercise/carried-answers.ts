/** Plays a guide with answers from other guides that may no longer be true, because the cluster has changed since. */
import type { Guide } from '#course/how-to/guide.ts';
import {
  carriedAnswer,
  type Probe,
  passingAnswers,
  probesOf,
  questionOfProbe,
  stopsOf,
} from '#course/how-to/outline.ts';
import type { Answers } from '#course/how-to/questions.ts';
import { type RunContext, runMistaken, type VariantResult } from '#course/how-to/run-variant.ts';
import type { Variant } from '#course/how-to/schema.ts';

/** The answers with which a probe can arrive. Wrong ones to a shared question are among the single wrong answers. */
function possibleAnswers(guide: Guide, probe: Probe, truth: string | undefined): readonly string[] {
  const carried = (probe.from ?? []).flatMap((source) =>
    (source.answer ? [source.answer] : passingAnswers(guide, probe)).flatMap(
      (answer) => carriedAnswer(guide, probe, source, answer) ?? [],
    ),
  );
  const isShared = questionOfProbe(guide, probe)?.isShared && !probe.guards;
  return [...new Set([...carried, ...(isShared && truth ? [truth] : [])])];
}

/** Returns the harm of each combination that leads the reader another way than the true answers do. */
export function playCarried(
  guide: Guide,
  variant: Variant,
  context: RunContext,
  { answers = {}, stoppedBy }: VariantResult,
): readonly string[] {
  let combinations: readonly Answers[] = [{}];
  let hidesStop = false;
  for (const probe of probesOf(guide)) {
    const possible = possibleAnswers(guide, probe, answers[probe.key]);
    if (possible.length === 0) continue;
    combinations = combinations.flatMap((others) => possible.map((one) => ({ ...others, [probe.key]: one })));
    hidesStop ||= stopsOf(guide, probe).some(({ condition }) => condition === stoppedBy);
  }
  const isWrong = (carried: Answers): boolean =>
    Object.entries(carried).some(([key, answer]) => key in answers && answers[key] !== answer);
  return combinations
    .filter((carried) => hidesStop || isWrong(carried))
    .flatMap((carried) =>
      runMistaken(guide, { ...variant, carried }, context).map(
        (problem) => `${variant.id}, with ${JSON.stringify(carried)} from another guide: ${problem}`,
      ),
    );
}
