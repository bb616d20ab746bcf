/**
 * The figures beside the expansion game's pool drawing: capacity, tolerated disk failures, and whether the player's
 * move can be reversed.
 */
import { usableBytes } from '../../../../course/models/expansion/capacity.ts';
import { poolSurvival, worstDisks } from '../../../../course/models/expansion/failure.ts';
import type { Pool } from '../../../../course/models/expansion/pool.ts';
import { reversalOf } from '../../../../course/models/expansion/reversal.ts';
import { isEssential } from '../../../../course/models/pool-design/purpose.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { listedBytes, rewrittenBytes } from '../../../../simulator/zfs/planner/space.ts';
import type { Tone } from '../../../ui/drawings/StatusIcon.tsx';
import { zfsSizeText } from '../../../ui/text/zfs-size-text.ts';
import { diskSizeText } from '../pool-drawing/texts.ts';
import type { GameView } from './game-view.ts';
import { gameTexts } from './texts.ts';

interface Fact {
  readonly label: string;
  readonly value: string;
  readonly note: string;
  readonly tone?: Tone;
}

function capacityFact(lang: Lang, { pool: { vdevs }, attempt, position }: GameView): Fact {
  const text = gameTexts(lang);
  const size = (bytes: number): string => diskSizeText(lang, bytes);
  const [now, rewritten] = [size(usableBytes(vdevs)), size(rewrittenBytes(vdevs))];
  const before = attempt?.result.ok ? attempt.before.vdevs : undefined;
  const specials = (all: Pool['vdevs']): number => all.filter(({ purpose }) => purpose === 'special').length;
  const earlier = before && size(usableBytes(before));
  const special =
    before &&
    specials(before) !== specials(vdevs) &&
    text(earlier === now ? 'capacity.special' : 'capacity.reserve');
  const listed = text('listed', { size: zfsSizeText(listedBytes(vdevs)) });
  const state =
    now === rewritten
      ? text('used', { used: size(position.conditions.usedBytes) })
      : text('widened', { rewritten });
  return {
    label: text('capacity'),
    value: earlier ? `${earlier} → ${now}` : now,
    note: `${special || state} ${listed}`,
  };
}

function survivalFact(lang: Lang, { pool, attempt, failed = [] }: GameView): Fact {
  const text = gameTexts(lang);
  const toleranceText = ({ vdevs }: Pool): string => {
    const { guaranteed: count, best } = poolSurvival(vdevs, failed);
    if (count === 0) return text(best > 0 ? 'mayFail.some' : 'mayFail.none');
    return text.plural('mayFail', count);
  };
  const { guaranteed, best } = poolSurvival(pool.vdevs, failed);
  const [before, value] = [
    toleranceText(attempt && failed.length === 0 ? attempt.before : pool),
    toleranceText(pool),
  ];
  const bestCase = best > guaranteed ? text('mayFail.best', { count: best }) : '';
  const weakest = text('mayFail.weakest', { name: worstDisks(pool.vdevs, 1, failed).join() });
  const note = before === value ? bestCase : text('before', { value: before });
  return {
    label: text(failed.length > 0 ? 'mayFail.next' : 'mayFail'),
    value,
    note: guaranteed === 0 ? weakest : note,
    tone: guaranteed > 0 ? 'healthy' : 'degraded',
  };
}

const OBSTACLES = ['raidz-present', 'not-mirrored', 'too-small', 'no-space'] as const;

function reversalFact(lang: Lang, { pool, attempt, position, failed }: GameView): Fact[] {
  if (failed || !attempt?.result.ok) return [];
  const text = gameTexts(lang);
  const label = text('reversible');
  const reversal = reversalOf(attempt.before, attempt.move, pool, position.conditions);
  if (!reversal.ok) {
    const obstacle = OBSTACLES.find((rule) => rule === reversal.rule);
    return [{ label, value: text('no'), note: obstacle ? text(`no.${obstacle}`) : '', tone: 'degraded' }];
  }
  const verb = reversal.moves[0]?.verb ?? '';
  const isRemapped =
    pool.hasRemoved !== attempt.before.hasRemoved ||
    (attempt.move.verb === 'add' && isEssential(attempt.move));
  const note = isRemapped ? text('yes.remapped') : '';
  return [{ label, value: text('yes', { verb }), note, tone: 'healthy' }];
}

export function factsOf(lang: Lang, scene: GameView): Fact[] {
  const text = gameTexts(lang);
  if (scene.lost)
    return [
      {
        label: text('capacity'),
        value: text('capacity.lost'),
        note: text('capacity.restore'),
        tone: 'failed',
      },
      { label: text('state'), value: text('state.lost'), note: '', tone: 'failed' },
    ];
  return [capacityFact(lang, scene), survivalFact(lang, scene), ...reversalFact(lang, scene)];
}
