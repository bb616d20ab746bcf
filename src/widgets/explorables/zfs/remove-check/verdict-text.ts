/** Localised sentences that say whether `zpool remove` is allowed, and which ZFS rule decides it. */

import type { RemoveView, Verdict } from '../../../../course/models/remove-check/model.ts';
import type { Lang } from '../../../../i18n/language.ts';
import type { PoolRefusal } from '../../../../simulator/zfs/pool/refusal.ts';
import { decimalText } from '../../../ui/text/byte-text.ts';
import { removeTexts } from './texts.ts';

function reasonSentence(lang: Lang, verdict: Extract<Verdict, { isAllowed: false }>): string {
  const text = removeTexts(lang);
  const { refusal, isMirrorMember, isLast, layoutRule } = verdict;
  if (
    (layoutRule === 'remove.raidz-present' || layoutRule === 'remove.ashift-differs') &&
    layoutRule !== refusal.rule
  )
    return `${text(`no.${layoutRule}`)} ${text('no.checkedLast')}`;
  switch (refusal.rule) {
    case 'remove.no-space':
      return text(isLast ? 'no.last' : 'no.no-space', formatSizes(lang, refusal));
    case 'remove.not-removable':
      return text(isMirrorMember ? 'no.mirror-member' : 'no.not-removable');
    case 'checkpoint.exists':
    case 'remove.raidz-present':
    case 'remove.ashift-differs':
    case 'remove.pool-busy':
    case 'remove.already-running':
    case 'remove.unreadable':
      return text(`no.${refusal.rule}`);
    default:
      return text('no.other');
  }
}

function formatSizes(
  lang: Lang,
  { neededBytes, availableBytes }: Extract<PoolRefusal, { rule: 'remove.no-space' }>,
) {
  return { needed: decimalText(neededBytes, lang), available: decimalText(availableBytes, lang) };
}

export function verdictSentence(lang: Lang, verdict: Verdict): string {
  if (!verdict.isAllowed) {
    const stopgap = verdict.isUnprotected ? `${removeTexts(lang)('no.stopgap')} ` : '';
    return stopgap + reasonSentence(lang, verdict);
  }
  const moved = decimalText(verdict.movedBytes, lang);
  return removeTexts(lang)(`yes.${verdict.plan.kind}`, { moved });
}

/** The widget's live summary: whether the selected vdev or disk can be removed, and why. */
export function summaryText(lang: Lang, view: RemoveView): string {
  const text = removeTexts(lang);
  if (view.kind === 'unclear') return text('unclear');
  if (view.kind === 'too-old') return text('tooOld', { version: view.version });
  const answer = text(view.verdict.isAllowed ? 'happened.yes' : 'happened.no', { name: view.chosen });
  return `${answer} ${verdictSentence(lang, view.verdict)}`;
}
