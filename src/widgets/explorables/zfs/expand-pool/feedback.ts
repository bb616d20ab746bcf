/**
 * Builds the message below the pool's picture: what to do next, what a change does, or whether the pool
 * survives a disk failure.
 */
import { applyMove } from '#course/models/expand-pool/apply.ts';
import { isVdevLost, poolSurvival } from '#course/models/expand-pool/failure.ts';
import type { Attempt, Position } from '#course/models/expand-pool/game.ts';
import { formatMove, type Move } from '#course/models/expand-pool/move.ts';
import { type Pool, type PoolVdev, vdevOfDisk } from '#course/models/expand-pool/pool.ts';
import { hasUncheckedUsage } from '#course/models/expand-pool/requirements.ts';
import type { Rule } from '#course/models/expand-pool/result.ts';
import { takeoversOf } from '#course/models/expand-pool/spares.ts';
import {
  type HasPurpose,
  isData,
  isEssential,
  type Purpose,
  purposeOf,
} from '#course/models/pool-setup/purpose.ts';
import { vdevName } from '#simulator/zfs/planner/format.ts';
import { geometryOf } from '#simulator/zfs/planner/space.ts';
import { deflateRatio } from '#simulator/zfs/space/allocation.ts';
import type { Lang } from '../../../authoring.ts';
import { purposeRule } from '../pool-setup/purpose-text.ts';
import {
  idleFeedback,
  optionFeedback,
  otherChangeFeedback,
  uncertainRefusalFeedback,
} from './change-feedback.ts';
import { vdevAt } from './draft.ts';
import type { GameView } from './game-view.ts';
import { toolTexts } from './texts.ts';
import type { Feedback } from './tool.ts';
import type { ToolWithExtras } from './useTool.ts';

/** The rule for a special, log, cache or spare device in this pool. A data vdev has none. */
function ruleOf(lang: Lang, { vdevs }: Pool, vdev: HasPurpose): string {
  const purpose = purposeOf(vdev);
  const data = vdevs.filter(isData).map(({ layout, disks }) => ({ layout, count: disks.length }));
  return purpose === 'data' ? '' : purposeRule(lang, purpose, data);
}

/** Explains why the pool is lost and what would have saved it. */
function lossText(lang: Lang, { pool, conditions }: Position, vdev: PoolVdev, isBootPool: boolean): string {
  const text = toolTexts(lang);
  if (!isData(vdev)) return text('lost.special');
  if (vdev.layout.type !== 'disk') return text('lost.vdev', { name: vdevName(vdev) });
  if (pool.vdevs.filter(isData).length === 1) return text('lost.only');
  if (isBootPool) return text('lost.stripe');
  const remove: Move = { verb: 'remove', target: vdevName(vdev) };
  const removal = applyMove(pool, remove, conditions);
  const remedy = removal?.ok
    ? text(hasUncheckedUsage(conditions) ? 'back.remove.space' : 'back.remove', {
        command: formatMove(remove),
      })
    : text(removal?.rule === 'raidz-present' ? 'back.permanent' : 'back.attach');
  return `${text('lost.stripe')} ${remedy}`;
}

/** Explains what the spares do in a failure that the pool survives, and what a lost log or cache means. */
function survivalText(lang: Lang, pool: Pool, failed: readonly string[]): string {
  const text = toolTexts(lang);
  const hit = failed.flatMap((name) => vdevOfDisk(pool, name) ?? []);
  const takeovers = takeoversOf(pool, failed);
  const hasSpare = pool.vdevs.some((vdev) => vdev.purpose === 'spare' && !hit.includes(vdev));
  const hasLost = (purpose: Purpose): boolean =>
    hit.some((vdev) => vdev.purpose === purpose && isVdevLost(vdev, failed));
  const sentences = [
    ...takeovers.map((takeover) => text('survived.takeover', { ...takeover })),
    hasSpare && takeovers.length === 0 && hit.some(isEssential) && text('survived.no-spare'),
    hasLost('log') && text('survived.log'),
    hasLost('cache') && text('survived.cache'),
  ];
  return sentences.filter(Boolean).join(' ') || text('testHelp');
}

function testFeedback(
  { lang, isBootPool }: ToolWithExtras,
  position: Position,
  disks: readonly string[],
  lost: PoolVdev | undefined,
): Feedback {
  const text = toolTexts(lang);
  if (disks.length === 0) return { title: '', body: text('testHelp') };
  const failed = text.plural('failed', disks.length, {
    names: new Intl.ListFormat(lang).format(disks),
  });
  if (!lost)
    return {
      tone: 'degraded',
      title: text('survived', { failed }),
      body: survivalText(lang, position.pool, disks),
    };
  const deadEnd = position.status === 'dead-end' ? ` ${text('deadEnd')}` : '';
  return {
    tone: 'failed',
    title: text('lost', { failed }),
    body: lossText(lang, position, lost, isBootPool) + deadEnd,
  };
}

function selectionFeedback(
  lang: Lang,
  { draft: { selected, notice, move }, position }: GameView,
): Feedback | undefined {
  const text = toolTexts(lang);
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
  if (vdev.purpose === 'spare') return { title, body: text('selected.spare') };
  if (selectedPart.kind === 'disk') return { title, body: text('selected.member') };
  return { title: text('selected', { names: vdevName(vdev) }), body: text('selected.vdev') };
}

function statusFeedback(lang: Lang, { status, accepted, par = 0 }: Position, effect: string): Feedback {
  const text = toolTexts(lang);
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
  if (!result.ok) return '';
  const vdev = result.pool.vdevs.find((one) => !before.vdevs.includes(one));
  if (!vdev)
    return toolTexts(lang)(result.effect === 'remove-special' ? 'effect.remove-special' : 'effect.release');
  if (result.effect === 'add-support') return ruleOf(lang, before, vdev);
  const parity = 'parity' in vdev.layout ? vdev.layout.parity : 0;
  const ratio = (disks: number): string => `${disks - parity}:${parity}`;
  const disks = vdev.disks.length;
  const isPadded =
    result.effect === 'expand' && deflateRatio(geometryOf(vdev)) === deflateRatio(vdev.created);
  return toolTexts(lang)(isPadded ? 'effect.expand-padded' : `effect.${result.effect}`, {
    disks,
    old: ratio(vdev.created.disks),
    new: ratio(disks),
  });
}

function adviceFor(
  { pool, status }: Position,
  move: Move,
  rule: Rule,
): 'secondDisk' | 'moreDisks' | 'otherDisks' | undefined {
  if (move.verb !== 'add') return rule === 'too-small' && status === 'free' ? 'otherDisks' : undefined;
  const count = move.disks.length;
  const isShort =
    rule === 'too-few' || (rule === 'redundancy' && count <= poolSurvival(pool.vdevs).guaranteed);
  if (!isShort || pool.free.length <= count) return undefined;
  return count === 1 && poolSurvival(pool.vdevs).guaranteed <= 1 ? 'secondDisk' : 'moreDisks';
}

function moveFeedback(
  lang: Lang,
  { position, draft: { move, isReplacement }, attempt, isPreview }: GameView,
): Feedback {
  const text = toolTexts(lang);
  const result = attempt?.result;
  const rule = move?.verb === 'add' ? ruleOf(lang, position.pool, move) : '';
  const doubt = attempt && uncertainRefusalFeedback(lang, attempt, position.conditions.facts);
  if (doubt) return doubt;
  if (result && !result.ok) {
    // The role's rule already says which redundancy a special vdev needs.
    const reason = !(rule && result.rule === 'redundancy') && text(`rule.${result.rule}`);
    const advice = adviceFor(position, attempt.move, result.rule);
    const body = [reason, rule, advice && text(advice)].filter(Boolean).join(' ');
    return { tone: 'failed', title: text('refused'), body };
  }
  const effect = attempt ? effectText(lang, attempt) : '';
  const warning = move?.verb === 'add' && move.purpose === 'special' ? { tone: 'degraded' as const } : {};
  if (isPreview)
    return { ...warning, title: text(isReplacement ? 'previewInstead' : 'previewTitle'), body: effect };
  if (move)
    return { ...warning, title: '', body: rule || text(move.verb === 'add' ? 'planned.add' : 'planned') };
  return statusFeedback(lang, position, effect);
}

export function feedbackOf(tool: ToolWithExtras): Feedback {
  const { lang, view, option, otherChange, extras } = tool;
  const { position, failed, hasHint, draft, attempt } = view;
  const text = toolTexts(lang);
  if (failed) return testFeedback(tool, { ...position, pool: view.pool }, failed, view.lost);
  if (hasHint && position.hint && position.hint.verb !== 'online')
    return { title: `${text('hint')}:`, body: text(`hint.${position.hint.verb}`) };
  if (option) return optionFeedback(lang, option, position.pool);
  if (otherChange)
    return otherChangeFeedback(
      lang,
      otherChange,
      attempt ? effectText(lang, attempt) : '',
      tool.linked.settings.setup,
    );
  if (!position.goal && tool.linked.settings.question === 'plan')
    return tool.plan && extras
      ? extras.planFeedback(lang, tool.plan)
      : { title: '', body: text('searching') };
  const rest = position.goal || draft.move ? undefined : idleFeedback(tool);
  return selectionFeedback(lang, view) ?? rest ?? moveFeedback(lang, view);
}
