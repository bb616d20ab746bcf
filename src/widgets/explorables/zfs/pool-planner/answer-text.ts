/** Formats the pool planner's steps, obstacles and pools in the reader's language. */

import type { VdevRow } from '../../../../course/models/pool-design/rows.ts';
import type { PlannerView } from '../../../../course/models/pool-planner/model.ts';
import type { PlanRequest } from '../../../../course/models/pool-planner/plan-request.ts';
import type { Lang } from '../../../../i18n/language.ts';
import type { Obstacle } from '../../../../simulator/zfs/planner/task.ts';
import { disksText, sizeText } from '../pool-setup/size-notation.ts';
import { setupTexts } from '../pool-setup/texts.ts';
import { refusalText } from '../vdev-builder/refusal-text.ts';
import { plannerTexts } from './texts.ts';

/** Describes a vdev, such as `Mirror, 2 × 4 TB`. */
function rowText(lang: Lang, row: VdevRow): string {
  return `${setupTexts(lang)(`kind.${row.kind}`)}, ${disksText(lang, row)}`;
}

function poolText(lang: Lang, rows: readonly VdevRow[]): string {
  return rows.length === 0
    ? plannerTexts(lang)('nothing')
    : rows.map((row) => rowText(lang, row)).join(' + ');
}

export function obstacleText(lang: Lang, obstacle: Obstacle): string {
  const text = plannerTexts(lang);
  switch (obstacle.rule) {
    case 'plan.needs-version':
      return text('obstacle.needs-version', { version: obstacle.version });
    case 'plan.parity-stays':
      return text(`obstacle.parity-stays.${obstacle.because}`, { vdev: obstacle.vdev });
    case 'plan.vdev-stays':
      return text('obstacle.vdev-stays', {
        vdev: obstacle.vdev,
        reason: refusalText(lang, obstacle.refusal),
      });
    case 'plan.disks-missing':
      return text.plural('obstacle.disks-missing', obstacle.missing, {
        missing: obstacle.missing,
        size: sizeText(lang, obstacle.sizeBytes),
      });
    case 'plan.smaller-disks':
      return text('obstacle.smaller-disks');
    case 'plan.exhausted':
      return text('obstacle.exhausted');
    case 'plan.too-large':
      return text('obstacle.too-large');
  }
}

/** Summarises the request and the plan for screen readers. */
export function summaryText(lang: Lang, request: PlanRequest, view: PlannerView): string {
  const text = plannerTexts(lang);
  const asked = text('happened.asked', {
    start: poolText(lang, request.start),
    wanted: poolText(lang, request.wanted),
    version: request.version,
  });
  if (view.kind === 'unclear') return `${asked} ${text('happened.unclear')}`;
  const { answer } = view;
  if (!answer.ok) return `${asked} ${answer.obstacles.map((one) => obstacleText(lang, one)).join(' ')}`;
  if (answer.steps.length === 0) return `${asked} ${text('same')}`;
  const irreversibleCount = answer.steps.filter(({ isReversible }) => !isReversible).length;
  const count = answer.steps.length;
  const steps = text.plural('happened.steps', count);
  const end =
    irreversibleCount === 0
      ? text('happened.allBack')
      : text('happened.oneWay', { count: irreversibleCount });
  return `${asked} ${steps} ${end}`;
}
