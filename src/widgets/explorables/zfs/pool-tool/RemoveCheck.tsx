/** The pool tool, opened on the removal of a vdev. With two mirrors, a lesson first asks for a prediction. */
import type { JSX } from 'preact';
import { wishesOf } from '#course/models/expansion/wishes.ts';
import type { Lang } from '#i18n/language.ts';
import { withErrorBoundary } from '../../../ui/frame/ErrorBoundary.tsx';
import type { GuessProps } from '../../../ui/frame/Guess.tsx';
import { EXTRAS } from './extras.ts';
import { PoolTool } from './PoolTool.tsx';
import { REMOVALS, removalCodec } from './removal-link.ts';
import type { Settings } from './settings.ts';
import { toolTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly preset?: keyof typeof REMOVALS;
  readonly id?: string;
}

/** The answers to choose from: the pool's usage in per cent. */
const LIMITS = [50, 70, 90];

/** Up to what usage can the pool lose its last vdev? The answer is known once the reader has gone beyond it. */
export function removalGuess(lang: Lang, pool: Settings, { setup }: Settings): GuessProps {
  const isRefusedAt = (used: number): boolean =>
    wishesOf({ ...pool, setup: { ...pool.setup, used } }).at(-1)?.attempts[0]?.result.ok === false;
  return {
    options: Object.fromEntries(LIMITS.map((used) => [used, toolTexts(lang)('guess', { used })])),
    outcome: isRefusedAt(setup.used) ? LIMITS.find(isRefusedAt)?.toString() : undefined,
  };
}

function RemoveCheck({ lang, preset = 'mirrors', id = 'remove-check' }: Props): JSX.Element {
  const codec = removalCodec(id, REMOVALS[preset]);
  if (preset !== 'mirrors') return <PoolTool lang={lang} codec={codec} extras={EXTRAS} />;
  return (
    <PoolTool
      lang={lang}
      codec={{ ...codec, opening: codec.initial }}
      extras={EXTRAS}
      guess={(settings) => removalGuess(lang, codec.initial, settings)}
    />
  );
}

export default withErrorBoundary(RemoveCheck);
