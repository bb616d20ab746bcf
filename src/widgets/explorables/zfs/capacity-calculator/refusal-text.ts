/** Localised explanations of why a vdev, a pool change or a typed command is rejected. */

import type { LineIssue } from '#course/models/capacity-calculator/line-issue.ts';
import type { VdevRefusal } from '#course/models/pool-setup/problems.ts';
import type { ReplicationRefusal } from '#simulator/zfs/vdev/replication-level.ts';
import type { Lang } from '../../../authoring.ts';
import { capacityTexts } from './texts.ts';

export function refusalText(lang: Lang, refusal: VdevRefusal): string {
  const text = capacityTexts(lang);
  const { rule, ...values } = refusal;
  return text(`refusal.${rule}`, values);
}

/** Explains a "mismatched replication level" or mixed disk sizes, for which `zpool` requires `-f`. */
export function replicationSentence(lang: Lang, refusal: ReplicationRefusal): string {
  const text = capacityTexts(lang);
  switch (refusal.rule) {
    case 'replication.sizes':
    case 'replication.types':
      return text(`refusal.${refusal.rule}`);
    case 'replication.redundancy':
      return text('refusal.replication.redundancy', pair(refusal.failures));
    case 'replication.ways':
      return text('refusal.replication.ways', pair(refusal.ways));
  }
}

function pair([first, second]: readonly [number, number]) {
  return { first, second };
}

export function issueSentence(lang: Lang, issue: LineIssue): string {
  const text = capacityTexts(lang);
  if (issue.code === 'spec') return refusalText(lang, issue.refusal);
  if (issue.code === 'empty') return text('issue.empty', { example: 'zpool create tank mirror sda sdb' });
  const { code, ...values } = issue;
  return text(`issue.${code}`, values);
}
