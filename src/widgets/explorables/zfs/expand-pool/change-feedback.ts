/**
 * Words the message below the picture in "Expand a ZFS pool": what the change that the user has selected does to the
 * pool, or why ZFS refuses it. `feedback.ts` chooses among these messages. An `Attempt` is a `zpool` operation with its
 * result, and `facts` says which values of a pasted pool were read and which are only `assumed`.
 */
import { usageLimit } from '#course/models/expand-pool/capacity.ts';
import { claimedBy, gainOf } from '#course/models/expand-pool/change.ts';
import { poolSurvival, worstDisks } from '#course/models/expand-pool/failure.ts';
import type { Attempt } from '#course/models/expand-pool/game.ts';
import type { ExpansionOption } from '#course/models/expand-pool/options.ts';
import type { OtherChange } from '#course/models/expand-pool/other-changes.ts';
import type { OwnPool } from '#course/models/expand-pool/own-pool.ts';
import type { Pool } from '#course/models/expand-pool/pool.ts';
import {
  assumptionOfRefusal,
  certainRefusal,
  hasUncheckedUsage,
  isEvacuation,
  usageAfter,
  usageLimitOf,
} from '#course/models/expand-pool/requirements.ts';
import type { PoolFacts } from '#course/models/pool-setup/pool-facts.ts';
import { isData, isEssential } from '#course/models/pool-setup/purpose.ts';
import { isLarger } from '#simulator/zfs/planner/disk-choice.ts';
import { vdevName } from '#simulator/zfs/planner/format.ts';
import { hasParity } from '#simulator/zfs/planner/goal.ts';
import { smallestDiskBytes } from '#simulator/zfs/planner/state.ts';
import { decimalText, type Lang, zfsSizeText } from '../../../authoring.ts';
import { diskSizeText } from '../pool-drawing/texts.ts';
import { limitValues } from './pool-notes.ts';
import { toolTexts } from './texts.ts';
import type { Feedback, Tool } from './tool.ts';

const joined = (...sentences: (string | false | undefined)[]): string => sentences.filter(Boolean).join(' ');

/** The hint that is shown while no change is selected. */
export function idleFeedback({ lang, view, options, isBootPool }: Tool): Feedback {
  const text = toolTexts(lang);
  const { vdevs } = view.pool;
  const title = options.length > 0 ? text('rest') : '';
  if (isBootPool) return { tone: 'degraded', title: text('rest.boot'), body: '' };
  if (options.some(({ kind }) => kind === 'claim'))
    return { title: text('rest.claim'), body: text('rest.claim.body') };
  if (poolSurvival(vdevs).guaranteed === 0)
    return { title, body: text('rest.unprotected', { name: worstDisks(vdevs, 1).join() }) };
  return { title, body: text(vdevs.some(hasParity) ? 'rest.parity' : 'rest.mirror') };
}

/** Describes an option that adds space, such as a wider RAIDZ or larger disks. */
export function optionFeedback(
  lang: Lang,
  { kind, vdev, bays, attempts, incoming: [size = 0] }: ExpansionOption,
  { vdevs }: Pool,
): Feedback {
  const text = toolTexts(lang);
  const spares = vdevs.filter(({ purpose }) => purpose === 'spare');
  const hasSmallSpares =
    spares.length > 0 && spares.every((spare) => isLarger(size, smallestDiskBytes(spare)));
  const values = { count: vdev.disks.length + 1, size: diskSizeText(lang, size) };
  const toleratedFailures = poolSurvival(kind === 'larger' ? [vdev] : vdevs.filter(isData)).guaranteed;
  const key = kind === 'all-larger' ? 'larger' : kind;
  const claimed = claimedBy(attempts);
  const body = joined(
    // With less padding in the wider rows, the gain can even exceed the disk's size.
    kind === 'widen' && gainOf(attempts) < size && text('result.widen.less', values),
    text(`result.${key}.body`, values),
    key === 'larger' &&
      bays === 0 &&
      text(`result.larger.${toleratedFailures > 1 ? 'weaker' : 'unprotected'}`),
    claimed > 0 && text('result.claims', { size: decimalText(claimed, lang, 2) }),
    hasSmallSpares && kind !== 'widen' && text('result.smallSpares'),
  );
  return { title: text(`result.${key}`, values), body };
}

/** The title for a removal that ZFS would accept. It names the first precondition that is not confirmed. */
function removableText(lang: Lang, setup: OwnPool, attempt: Attempt): string {
  const text = toolTexts(lang);
  const { facts } = setup;
  if (!facts || !isEvacuation(attempt)) return text('result.removable');
  const limit = hasUncheckedUsage(setup) && usageLimitOf(setup, [attempt]);
  if (limit) return text('result.removable.usage', limitValues(limit));
  if (facts.disabled.includes('device_removal')) return text('result.removable.disabled');
  if (facts.sizes === 'assumed') return text('result.removable.sizes');
  if (facts.ashift === 'assumed') return text('result.removable.ashift');
  return text(facts.enabled.includes('device_removal') ? 'result.removable' : 'result.removable.feature');
}

/** The feedback for an operation that fails only because of a value that the tool has assumed. */
export function uncertainRefusalFeedback(
  lang: Lang,
  attempt: Attempt,
  facts?: PoolFacts,
): Feedback | undefined {
  const text = toolTexts(lang);
  const assumption = assumptionOfRefusal(attempt, facts);
  return assumption && { tone: 'degraded', title: text('doubt'), body: text(`doubt.${assumption}`) };
}

/**
 * Describes any other change, such as removing a vdev (`remove`), detaching a mirror's disk (`fewer`), attaching one
 * (`copy`) or adding a disk without redundancy (`single`). `effect` says what its command does if ZFS accepts it.
 */
export function otherChangeFeedback(
  lang: Lang,
  { kind, attempts: [attempt], warning }: OtherChange,
  effect: string,
  setup: OwnPool,
): Feedback {
  const text = toolTexts(lang);
  const impossible = { tone: 'failed', title: text('impossible') } as const;
  if (!attempt) return { ...impossible, body: text(kind === 'parity' ? 'result.parity' : 'result.raidz') };
  const { before, move, result } = attempt;
  const vdev = before.vdevs.find((one) => 'target' in move && vdevName(one) === move.target);
  const uncertain = uncertainRefusalFeedback(lang, attempt, setup.facts);
  if (uncertain) return uncertain;
  if (!result.ok) {
    // ZFS checks the layout last, so its message may name another obstacle.
    const quotesOtherObstacle =
      ['raidz-present', 'ashift-differs'].includes(result.rule) &&
      certainRefusal(attempt, setup.facts)?.includes('invalid config') === false;
    const isUnprotected = kind === 'remove' && vdev && isEssential(vdev) && vdev.layout.type === 'disk';
    const limit = setup.facts && vdev && result.rule === 'no-space' ? usageLimit(before.vdevs, vdev) : 0;
    const body = joined(
      text(`rule.${result.rule}`),
      limit > 0 && text('needs.usage', { bytes: zfsSizeText(limit) }),
      result.rule === 'last-vdev' && before.vdevs.some(hasParity) && text('result.neverShrinks'),
      quotesOtherObstacle && text('result.firstObstacle'),
      isUnprotected && text('result.stopgap'),
      kind === 'fewer' && text('result.newPool'),
    );
    return kind === 'remove'
      ? { ...impossible, title: text('result.notRemovable'), body }
      : { ...impossible, body };
  }
  if (kind === 'single') {
    const isPermanent = before.vdevs.some(hasParity);
    const body = joined(
      warning && text('result.single.forced'),
      isPermanent && text('result.single.permanent'),
    );
    return { tone: 'failed', title: text('result.single'), body };
  }
  if (kind === 'fewer') {
    const isUnprotected = poolSurvival(result.pool.vdevs).guaranteed === 0;
    return {
      tone: 'degraded',
      title: text(isUnprotected ? 'result.fewer.last' : 'result.fewer'),
      body: effect,
    };
  }
  if (kind === 'copy') return { title: text('result.copy'), body: effect };
  const used = usageAfter(setup, attempt);
  const body = joined(effect, used !== undefined && text('result.usageAfter', { used }));
  return { title: removableText(lang, setup, attempt), body };
}
