/**
 * Builds the message below the expansion game's pool drawing: what to do next, what a move does, or whether the pool
 * survives a disk failure.
 */
import { applyMove } from '../../../../course/models/expansion/apply.ts';
import { isVdevLost } from '../../../../course/models/expansion/failure.ts';
import type { Attempt, Position } from '../../../../course/models/expansion/game.ts';
import type { Requirement } from '../../../../course/models/expansion/goal.ts';
import { formatMove, type Move } from '../../../../course/models/expansion/move.ts';
import { geometryOf, type PoolVdev } from '../../../../course/models/expansion/pool.ts';
import type { Rule } from '../../../../course/models/expansion/result.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { vdevName } from '../../../../simulator/zfs/planner/format.ts';
import { deflateRatio } from '../../../../simulator/zfs/space/allocation.ts';
import type { Tone } from '../../../ui/drawings/StatusIcon.tsx';
import { decimalText } from '../../../ui/text/byte-text.ts';
import { vdevAt } from './draft.ts';
import type { GameView } from './game-view.ts';
import { gameTexts } from './texts.ts';

interface Feedback {
  readonly tone?: Tone;
  readonly title: string;
  readonly body: string;
}

export function requirementText(lang: Lang, { kind, value }: Requirement): string {
  const text = gameTexts(lang);
  if (kind === 'failures') return text.plural('goal.failures', value);
  if (kind === 'vdevs') return text('goal.vdevs', { count: value });
  return text(`goal.${kind}`, { size: decimalText(value, lang, 2) });
}

/** Explains why the pool is lost and what would have saved it. */
function lossText(lang: Lang, { pool, conditions }: Position, vdev: PoolVdev): string {
  const text = gameTexts(lang);
  if (vdev.layout.type !== 'disk') return text('lost.vdev', { name: vdevName(vdev) });
  if (pool.vdevs.length === 1) return text('lost.only');
  const remove: Move = { verb: 'remove', target: vdevName(vdev) };
  const removal = applyMove(pool, remove, conditions);
  const remedy = removal?.ok
    ? text('back.remove', { command: formatMove(remove) })
    : text(removal?.rule === 'raidz-present' ? 'back.permanent' : 'back.attach');
  return `${text('lost.stripe')} ${remedy}`;
}

function testFeedback(lang: Lang, position: Position, disks: readonly string[]): Feedback {
  const text = gameTexts(lang);
  if (disks.length === 0) return { title: '', body: text('testHelp') };
  const failed = text.plural('failed', disks.length, {
    names: new Intl.ListFormat(lang).format(disks),
  });
  const lost = position.pool.vdevs.find((vdev) => isVdevLost(vdev, disks));
  if (!lost) return { tone: 'degraded', title: text('survived', { failed }), body: text('testHelp') };
  const deadEnd = position.status === 'dead-end' ? ` ${text('deadEnd')}` : '';
  return { tone: 'failed', title: text('lost', { failed }), body: lossText(lang, position, lost) + deadEnd };
}

function selectionFeedback(
  lang: Lang,
  { draft: { selected, notice, move }, position }: GameView,
): Feedback | undefined {
  const text = gameTexts(lang);
  const selectedPart = selected.at(-1);
  if (notice) return { title: '', body: text(`notice.${notice}`) };
  if (!selectedPart) return undefined;
  const vdev = vdevAt(position.pool, selectedPart);
  const title = text('selected', { names: selected.map(({ name }) => name).join(', ') });
  if (move && (vdev || move.verb !== 'add')) return { title, body: text('selected.instead') };
  if (!vdev)
    return {
      title,
      body: text(selected.length > 1 ? 'selected.several' : 'selected.free', { name: selectedPart.name }),
    };
  if (selectedPart.kind === 'disk') return { title, body: text('selected.member') };
  return { title: text('selected', { names: vdevName(vdev) }), body: text('selected.vdev') };
}

function statusFeedback(lang: Lang, { status, accepted, par = 0 }: Position, effect: string): Feedback {
  const text = gameTexts(lang);
  switch (status) {
    case 'solved':
      return {
        tone: 'healthy',
        title: text(accepted.length > par ? 'solvedOverPar' : 'solved'),
        body: effect,
      };
    case 'dead-end':
      return { tone: 'failed', title: text('deadEnd'), body: `${effect} ${text('deadEndHelp')}` };
    case 'unsolvable':
      return { tone: 'degraded', title: text('unsolvable'), body: effect || text('unsolvableHelp') };
    default:
      return effect ? { title: text('done'), body: effect } : { title: '', body: text('intro') };
  }
}

function effectText(lang: Lang, { before, result }: Attempt): string {
  const vdev = result.ok ? result.pool.vdevs.find((one) => !before.vdevs.includes(one)) : undefined;
  if (!result.ok || !vdev) return '';
  const parity = 'parity' in vdev.layout ? vdev.layout.parity : 0;
  const ratio = (disks: number): string => `${disks - parity}:${parity}`;
  const disks = vdev.disks.length;
  const isPadded =
    result.effect === 'expand' && deflateRatio(geometryOf(vdev)) === deflateRatio(vdev.created);
  return gameTexts(lang)(isPadded ? 'effect.expand-padded' : `effect.${result.effect}`, {
    disks,
    old: ratio(vdev.created.disks),
    new: ratio(disks),
  });
}

function adviceFor(
  { pool, status }: Position,
  move: Move,
  rule: Rule,
): 'moreDisks' | 'otherDisks' | undefined {
  if (move.verb === 'add' && move.disks.length === 1 && pool.free.length > 1) return 'moreDisks';
  return rule === 'too-small' && status === 'free' ? 'otherDisks' : undefined;
}

function moveFeedback(
  lang: Lang,
  { position, draft: { move, isReplacement }, attempt, isPreview }: GameView,
): Feedback {
  const text = gameTexts(lang);
  const result = attempt?.result;
  if (result && !result.ok) {
    const advice = adviceFor(position, attempt.move, result.rule);
    const body = text(`rule.${result.rule}`) + (advice ? ` ${text(advice)}` : '');
    return { tone: 'degraded', title: text('refused'), body };
  }
  const effect = attempt ? effectText(lang, attempt) : '';
  if (isPreview) return { title: text(isReplacement ? 'previewInstead' : 'previewTitle'), body: effect };
  if (move) return { title: '', body: text(move.verb === 'add' ? 'planned.add' : 'planned') };
  return statusFeedback(lang, position, effect);
}

export function feedbackOf(lang: Lang, scene: GameView): Feedback {
  const { position, failed, hasHint } = scene;
  const text = gameTexts(lang);
  if (failed) return testFeedback(lang, { ...position, pool: scene.pool }, failed);
  if (hasHint && position.hint)
    return { title: `${text('hint')}:`, body: text(`hint.${position.hint.verb}`) };
  return selectionFeedback(lang, scene) ?? moveFeedback(lang, scene);
}
