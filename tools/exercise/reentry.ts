/** Enters a guide again after each step that changes the cluster, as a reader who has nothing stored. */
import type { World } from '#course/exercise/exercise.ts';
import { actionsOf, type Guide } from '#course/how-to/guide.ts';
import { isReadOnly } from '#course/how-to/read-only.ts';
import { type Observer, Reader } from '#course/how-to/reader.ts';
import { beginJourney, type RunContext, runMistaken, runVariant } from '#course/how-to/run-variant.ts';
import type { Follow, Variant } from '#course/how-to/schema.ts';
import { fillText } from '#course/how-to/template.ts';
import { claimChecker } from './guide-claims.ts';

interface PlayedStep {
  readonly key: string;
  /** The World after the step, if the step has changed the cluster. */
  readonly start: World | undefined;
  /** The links that the reader has yet to follow. */
  readonly follow: Follow[];
}

/** Plays the variant with the right answers. A fault counts as a change, because it stands for work on the hardware. */
function stepsPlayed(guide: Guide, variant: Variant, context: RunContext): readonly PlayedStep[] {
  const steps: PlayedStep[] = [];
  let hasChanged = false;
  const journey = beginJourney(guide, variant, {
    ...context,
    onInstruction(page, one, { values }) {
      hasChanged ||=
        one.kind === 'play' &&
        actionsOf(page, one.step, one.prefixes).some(
          ({ command, script }) =>
            (command && !isReadOnly(fillText(command.text, values))) ||
            /^@ fault/m.test(fillText(script, values)),
        );
    },
    onStepDone(page, { key }, { simulation }) {
      if (page !== guide) return;
      steps.push({ key, start: hasChanged ? simulation.snapshot() : undefined, follow: [...journey.links] });
      hasChanged = false;
    },
  });
  new Reader(journey, guide, variant).read();
  return steps;
}

/** The reader leaves out what is done. The verdict must be true, the remaining steps shown, and the goals reached. */
function finish(
  guide: Guide,
  variant: Variant & { readonly done: readonly string[] },
  context: RunContext,
  remaining: readonly string[],
): readonly string[] {
  const falseClaims: string[] = [];
  const claims = claimChecker(falseClaims, guide, variant);
  const shown = new Set<string>();
  const { stoppedBy, problems } = runVariant(
    guide,
    { ...variant, skipsDone: true },
    {
      ...context,
      onInstruction(page, one, stage) {
        if (page === guide && one.kind === 'step') shown.add(one.key);
        claims.onInstruction?.(page, one, stage);
        context.onInstruction?.(page, one, stage);
      },
    },
  );
  const missing = remaining.filter((key) => !shown.has(key)).join(', ');
  if (problems.length > 0 || !missing) return [...problems, ...falseClaims];
  return [
    `${stoppedBy ? `The check '${stoppedBy}' stops the reader, who` : 'The reader'} does not get ${missing}.`,
  ];
}

/** @param only The key of the one step after which to enter again. Default: each that changes the cluster. */
export function playReentries(
  guide: Guide,
  variant: Variant,
  context: RunContext,
  observer: Observer = {},
  only?: string,
): readonly string[] {
  const steps = stepsPlayed(guide, variant, context);
  if (only && !steps.some(({ key, start }) => key === only && start))
    return [`The variant '${variant.id}' changes nothing in a '${only}'.`];
  return steps.flatMap(({ key, start, follow }, at) => {
    const later = steps.slice(at + 1);
    const keys = later.map((step) => step.key);
    // In a loop, a step is done only after its last round.
    if (!start || keys.includes(key) || (only && key !== only)) return [];
    const done = steps.map((step) => step.key).filter((one) => !keys.includes(one));
    const again = { ...variant, follow, done };
    const remaining = later.filter((step) => step.start).map((step) => step.key);
    const there = { ...context, ...observer, start };
    return [
      ...finish(guide, again, there, remaining),
      ...runMistaken(guide, again, there).map(
        (problem) => `If the reader repeats all steps shown: ${problem}`,
      ),
    ].map((problem) => `${variant.id}/${key.replace('step', 'after')}: ${problem}`);
  });
}
