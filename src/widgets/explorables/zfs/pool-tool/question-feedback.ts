/** The sentence below the pool's picture at rest, and for a chosen way or wish. */
import { gainOf } from '#course/models/expansion/change.ts';
import { poolSurvival, worstDisks } from '#course/models/expansion/failure.ts';
import type { Pool } from '#course/models/expansion/pool.ts';
import type { Way } from '#course/models/expansion/ways.ts';
import type { Wish } from '#course/models/expansion/wishes.ts';
import { isData, isEssential } from '#course/models/pool-design/purpose.ts';
import type { Lang } from '#i18n/language.ts';
import { isLarger } from '#simulator/zfs/planner/disk-choice.ts';
import { vdevName } from '#simulator/zfs/planner/format.ts';
import { hasParity } from '#simulator/zfs/planner/goal.ts';
import { smallestDiskBytes } from '#simulator/zfs/planner/state.ts';
import { diskSizeText } from '../pool-drawing/texts.ts';
import { toolTexts } from './texts.ts';
import type { Feedback, Tool } from './tool.ts';

const joined = (...sentences: (string | false | undefined)[]): string => sentences.filter(Boolean).join(' ');

export function restFeedback({ lang, scene, ways, isBootPool }: Tool): Feedback {
  const text = toolTexts(lang);
  const { vdevs } = scene.pool;
  const title = ways.length > 0 ? text('rest') : '';
  if (isBootPool) return { tone: 'degraded', title: text('rest.boot'), body: '' };
  if (poolSurvival(vdevs).guaranteed === 0)
    return { title, body: text('rest.unprotected', { name: worstDisks(vdevs, 1).join() }) };
  return { title, body: text(vdevs.some(hasParity) ? 'rest.parity' : 'rest.mirror') };
}

export function wayFeedback(
  lang: Lang,
  { kind, vdev, bays, attempts, incoming: [size = 0] }: Way,
  { vdevs }: Pool,
): Feedback {
  const text = toolTexts(lang);
  const spares = vdevs.filter(({ purpose }) => purpose === 'spare');
  const hasSmallSpares =
    spares.length > 0 && spares.every((spare) => isLarger(size, smallestDiskBytes(spare)));
  const values = { count: vdev.disks.length + 1, size: diskSizeText(lang, size) };
  const tolerated = poolSurvival(kind === 'larger' ? [vdev] : vdevs.filter(isData)).guaranteed;
  const key = kind === 'all-larger' ? 'larger' : kind;
  const body = joined(
    // With less padding in the wider rows, the gain can even exceed the disk's size.
    kind === 'widen' && gainOf(attempts) < size && text('result.widen.less', values),
    text(`result.${key}.body`, values),
    key === 'larger' && bays === 0 && text(`result.larger.${tolerated > 1 ? 'weaker' : 'unprotected'}`),
    hasSmallSpares && kind !== 'widen' && text('result.smallSpares'),
  );
  return { title: text(`result.${key}`, values), body };
}

/** `effect` says what the wish's move does if ZFS accepts it. */
export function wishFeedback(
  lang: Lang,
  { kind, attempts: [attempt], warning }: Wish,
  effect: string,
): Feedback {
  const text = toolTexts(lang);
  const impossible = { tone: 'failed', title: text('impossible') } as const;
  if (!attempt) return { ...impossible, body: text(kind === 'parity' ? 'result.parity' : 'result.raidz') };
  const { before, move, result } = attempt;
  const vdev = before.vdevs.find((one) => 'target' in move && vdevName(one) === move.target);
  if (!result.ok) {
    // ZFS checks the layout last, so its message may name another obstacle.
    const isHidden =
      ['raidz-present', 'ashift-differs'].includes(result.rule) && !result.message.includes('invalid config');
    const isUnprotected = kind === 'remove' && vdev && isEssential(vdev) && vdev.layout.type === 'disk';
    const body = joined(
      text(`rule.${result.rule}`),
      result.rule === 'last-vdev' && before.vdevs.some(hasParity) && text('result.neverShrinks'),
      isHidden && text('result.firstObstacle'),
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
  return { title: text(kind === 'copy' ? 'result.copy' : 'result.removable'), body: effect };
}
