/** Sentences on a pasted pool: what its text shows, and what an answer requires where the text leaves it open. */
import { reportedBytes } from '#course/models/expand-pool/capacity.ts';
import type { Attempt } from '#course/models/expand-pool/game.ts';
import { type OwnPool, startOf } from '#course/models/expand-pool/own-pool.ts';
import { isWidened } from '#course/models/expand-pool/pool.ts';
import {
  addsEssentialVdev,
  featureOf,
  hasUncheckedUsage,
  isEvacuation,
  type UsageLimit,
  usageLimitOf,
} from '#course/models/expand-pool/requirements.ts';
import type { PoolFacts } from '#course/models/pool-setup/pool-facts.ts';
import { vdevName } from '#simulator/zfs/planner/format.ts';
import { hasParity } from '#simulator/zfs/planner/goal.ts';
import { type Lang, zfsSizeText } from '../../../authoring.ts';
import { toolTexts } from './texts.ts';

const present = (sentences: readonly (string | false | undefined)[]): string[] =>
  sentences.filter((sentence) => typeof sentence === 'string');

/** The pool's size and usage, and whatever else makes it differ from a new pool on the same disks. */
export function poolNotes(lang: Lang, setup: OwnPool): string[] {
  const { facts, used } = setup;
  if (!facts) return [];
  const text = toolTexts(lang);
  const blockSize =
    facts.hasBlockSizeNote &&
    text('pasted.blockSize', { ashift: Math.min(...(setup.ashifts ?? [setup.ashift])) });
  if (setup.rack.includes(0)) return present([blockSize]);
  const { pool, usedBytes } = startOf(setup);
  const values = { used, bytes: zfsSizeText(usedBytes), listed: zfsSizeText(reportedBytes(pool.vdevs)) };
  const widened = new Intl.ListFormat(lang).format(pool.vdevs.filter(isWidened).map(vdevName));
  return present([
    text(`pasted.usage.${facts.usage}`, values),
    facts.sizes === 'assumed' && text('pasted.sizes'),
    widened !== '' && text('pasted.expanded', { name: widened }),
    widened !== '' && facts.widths === 'assumed' && text('pasted.widths', values),
    blockSize,
    facts.health === 'assumed' && text('pasted.health'),
  ]);
}

export const limitValues = ({ bytes, percent }: UsageLimit) => ({ bytes: zfsSizeText(bytes), percent });

/** The features that the moves need, or that taking them back would need. */
function featureNotes(
  lang: Lang,
  facts: PoolFacts,
  attempts: readonly Attempt[],
  hasWayBack: boolean,
): string[] {
  const text = toolTexts(lang);
  // The commands enable `raidz_expansion` in any case.
  const needed = [...new Set(attempts.flatMap((attempt) => featureOf(attempt) ?? []))].filter(
    (feature) => feature !== 'raidz_expansion' || facts.disabled.includes(feature),
  );
  const notes = needed
    .filter((feature) => !facts.enabled.includes(feature))
    .map((feature) =>
      text(facts.disabled.includes(feature) ? 'needs.disabled' : 'needs.feature', { feature }),
    );
  const isOpen =
    hasWayBack && !needed.includes('device_removal') && !facts.enabled.includes('device_removal');
  const wayBack = facts.disabled.includes('device_removal') ? 'needs.back.disabled' : 'needs.back.feature';
  return present([...notes, isOpen && text(wayBack)]);
}

/** What the reader must check before running the commands for these moves. */
export function requirementNotes(lang: Lang, setup: OwnPool, attempts: readonly Attempt[]): string[] {
  const text = toolTexts(lang);
  const { facts } = setup;
  const limit = usageLimitOf(setup, attempts);
  // A reader who enters a usage may have taken it from `zpool list`, so only a pasted USED needs no check.
  const usage =
    limit &&
    (hasUncheckedUsage(setup) || facts?.usedBytes === undefined) &&
    text('needs.usage', limitValues(limit));
  if (!facts) return present([usage]);
  const isRemoving = attempts.some(isEvacuation);
  const hasWayBack = attempts.some(
    (attempt) => addsEssentialVdev(attempt) && !attempt.before.vdevs.some(hasParity) && !setup.ashifts,
  );
  const isWidening = attempts.some((attempt) => featureOf(attempt) === 'raidz_expansion');
  return present([
    usage,
    isWidening && facts.usage === 'assumed' && text('needs.gain', { used: setup.used }),
    facts.ashift === 'assumed' &&
      (isRemoving || hasWayBack) &&
      text(isRemoving ? 'needs.ashift' : 'needs.back.ashift'),
    ...featureNotes(lang, facts, attempts, hasWayBack),
  ]);
}
