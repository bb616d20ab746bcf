/** One event in a fault's chain of consequences, described in the reader's language. */

import { type StoryFormatOptions, stepText, waitText } from '#simulator/story/format.ts';
import type { StoryStep } from '#simulator/story/step.ts';
import type { PhaseStart } from './phases.ts';

export interface ShownStep extends PhaseStart {
  readonly key: number;
  readonly text: string;
  /** The reason for a wait, or an error message. */
  readonly detail?: string;
}

/** Converts an event of a story (a fault and its consequences) to a localised timeline entry. */
export function describeStoryStep(step: StoryStep, formatOptions: StoryFormatOptions): ShownStep {
  const { seq, atMs, what, waitedFor } = step;
  const isGuest = what.kind.startsWith('guest-') || what.kind === 'no-place';
  return {
    key: seq,
    atMs,
    kind: what.kind,
    about: 'unit' in what ? [what.unit] : isGuest ? step.about.map(formatOptions.guest) : step.about,
    isConsequence: step.because !== undefined && step.because.what.kind !== 'typed',
    text: stepText(step, formatOptions),
    ...(waitedFor ? { detail: waitText(waitedFor, formatOptions) } : {}),
  };
}
