/** Words the cluster planner's recommendation with its reason, and its verdict on each architecture. */
import { significant } from '#availability/notation/format-number.ts';
import { PLANNED_FAILOVER_MINUTES } from '#course/models/cluster/failover-seconds.ts';
import {
  LARGEST_WORKLOAD,
  type Needs,
  needsSpare,
  type Workload,
} from '#course/models/cluster-planner/needs.ts';
import { type Option, type Plan, planCluster } from '#course/models/cluster-planner/plan.ts';
import type { Lang } from '../../../authoring.ts';
import { optionFigures } from './figures.ts';
import { plannerTexts, type TextKey, timeText, withSymbol } from './texts.ts';

export interface Answer {
  readonly headline: string;
  readonly reason: string;
}

/** The most VMs for which the time of a failover was checked in the simulator. */
const MOST_TESTED_VMS = 20;
/** We do not suggest backups more often than this. */
const SHORTEST_BACKUP_MINUTES = 60;

function reasonFor({ needs, options: [single], replication }: Plan, { architecture }: Option): TextKey {
  if (architecture === 'single-node') return 'reason.single-node';
  if (single?.meetsRto && needs.rpoMinutes >= SHORTEST_BACKUP_MINUTES) return 'reason.backup';
  if (architecture === 'dual-node') return 'reason.dual-node';
  return replication.schedule ? 'reason.ceph' : 'reason.behind';
}

export function answerOf(lang: Lang, plan: Plan): Answer {
  const text = plannerTexts(lang);
  const { recommended, needs } = plan;
  if (recommended) {
    const figures = optionFigures(lang, plan, recommended);
    const isCluster = recommended.architecture !== 'single-node';
    const sentences: TextKey[] = [isCluster ? 'size.cluster' : 'size.single', reasonFor(plan, recommended)];
    if (isCluster && needs.vms > MOST_TESTED_VMS) sentences.push('reason.manyVms');
    return {
      headline: text(!isCluster && needsSpare(needs) ? 'answer.spare' : `answer.${recommended.architecture}`),
      reason: sentences.map((key) => text(key, figures)).join(' '),
    };
  }
  const nearest = planCluster({ ...needs, rtoMinutes: PLANNED_FAILOVER_MINUTES }).recommended;
  return {
    headline: text('answer.none', { rto: timeText(lang, needs.rtoMinutes) }),
    reason: text(nearest?.architecture === 'dual-node' ? 'reason.none.dual-node' : 'reason.none.ceph', {
      failover: timeText(lang, PLANNED_FAILOVER_MINUTES),
    }),
  };
}

export function tooLargeAnswer(lang: Lang, needs: Needs, excess: readonly (keyof Workload)[]): Answer {
  const text = plannerTexts(lang);
  const amounts = ({ vms, memoryGb, dataTb }: Workload): Record<keyof Workload, string> => ({
    vms: withSymbol(lang, vms, ''),
    memoryGb: withSymbol(lang, memoryGb / 1024, 'TB', significant(4)),
    dataTb: withSymbol(lang, dataTb, 'TB'),
  });
  const causes = excess.map((key) =>
    text(`excess.${key}`, { value: amounts(needs)[key], limit: amounts(LARGEST_WORKLOAD)[key] }),
  );
  return { headline: text('answer.tooLarge'), reason: [...causes, text('reason.tooLarge')].join(' ') };
}

export function verdictOf(plan: Plan, option: Option): Extract<TextKey, `verdict.${string}`> {
  if (option === plan.recommended) return 'verdict.recommended';
  if (option.meetsRto) return option.meetsRpo ? 'verdict.oversized' : 'verdict.loss';
  return option.meetsRpo ? 'verdict.downtime' : 'verdict.both';
}
