/**
 * The tag `<RemoveCheck>`: opens "Expand a ZFS pool" on the removal of a vdev. With two mirrors, a lesson first asks
 * for a prediction.
 */
import type { JSX } from 'preact';
import { isRefused, removalOf } from '#course/models/expand-pool/other-changes.ts';
import { type GuessProps, type Lang, useLang, withErrorBoundary } from '../../../authoring.ts';
import { ExpandPool } from './ExpandPool.tsx';
import { EXTRAS } from './extras.ts';
import { REMOVALS, removalCodec } from './removal-link.ts';
import type { Settings } from './settings.ts';
import { toolTexts } from './texts.ts';

interface Props {
  readonly preset?: keyof typeof REMOVALS;
  readonly id?: string;
}

/** The answers to choose from: the pool's usage in per cent. */
const USED_PERCENTS = [50, 70, 90];

/** Asks at what usage ZFS refuses to remove the last vdev. The answer shows once the reader has set such a usage. */
export function removalGuess(lang: Lang, initial: Settings, current: Settings): GuessProps {
  const isRefusedAt = (used: number): boolean =>
    isRefused(removalOf({ ...initial, setup: { ...initial.setup, used } }));
  return {
    options: Object.fromEntries(USED_PERCENTS.map((used) => [used, toolTexts(lang)('guess', { used })])),
    outcome: isRefusedAt(current.setup.used) ? USED_PERCENTS.find(isRefusedAt)?.toString() : undefined,
  };
}

function RemoveCheck({ preset = 'mirrors', id = 'remove-check' }: Props): JSX.Element {
  const lang = useLang();
  const codec = removalCodec(id, REMOVALS[preset]);
  if (preset !== 'mirrors') return <ExpandPool codec={codec} extras={EXTRAS} />;
  return (
    <ExpandPool
      // Only with an `opening` state does the frame track the reader's first change, which the question waits for.
      codec={{ ...codec, opening: codec.initial }}
      extras={EXTRAS}
      guess={(settings) => removalGuess(lang, codec.initial, settings)}
    />
  );
}

export default withErrorBoundary(RemoveCheck);
