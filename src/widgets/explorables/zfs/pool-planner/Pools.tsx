/** Draws the current pool with its free disks beside the target pool. */
import type { JSX } from 'preact';
import { unassignedSlots } from '../../../../course/models/pool-design/design.ts';
import { disksAt, fromRows } from '../../../../course/models/pool-design/rows.ts';
import type { RowProblem } from '../../../../course/models/pool-planner/model.ts';
import { type PlanRequest, startSetup } from '../../../../course/models/pool-planner/plan-request.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { PoolDrawing } from '../pool-drawing/PoolDrawing.tsx';
import { PoolLegend } from '../pool-drawing/PoolLegend.tsx';
import type { DrawnDisk, DrawnGroup } from '../pool-drawing/parts.ts';
import { drawnDisks } from '../pool-setup/drawn-disks.ts';
import { setupTexts } from '../pool-setup/texts.ts';
import { vdevName } from '../vdev-builder/labels.ts';
import { refusalText } from '../vdev-builder/refusal-text.ts';
import { plannerTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly request: PlanRequest;
  readonly problems: readonly RowProblem[];
}

const ROWS = 3;

export function Pools({ lang, request, problems }: Props): JSX.Element {
  const text = plannerTexts(lang);
  const setupText = setupTexts(lang);
  const start = startSetup(request);
  // Where the old data ends up depends on the commands, so the target shows only one new block on each vdev.
  const target = { ...fromRows({ vdevs: request.wanted, free: [] }), used: 1 };
  const scale = { largestBytes: Math.max(1, ...start.rack, ...target.rack), rows: ROWS };
  const group = (
    side: RowProblem['side'],
    at: number,
    title: string,
    disks: readonly DrawnDisk[],
  ): DrawnGroup => {
    const problem = problems.find((one) => one.side === side && one.row === at);
    return {
      name: String(at),
      kind: 'vdev',
      title,
      disks,
      problem: problem && refusalText(lang, problem.refusal),
    };
  };
  const current = drawnDisks(start, scale).map((disks, at) =>
    group('start', at, vdevName(lang, start, at), disks),
  );
  const free = disksAt(start, unassignedSlots(start));
  if (free.length > 0) current.push({ name: 'free', kind: 'free', title: setupText('free'), disks: free });
  const sectors = current.flatMap(({ disks }) => disks.flatMap((disk) => disk.sectors ?? []));
  const blockCount = new Set(sectors.map(({ block }) => block.name)).size;
  const wanted = drawnDisks(target, scale, blockCount).map((disks, at) => {
    const title = setupText(`kind.${request.wanted[at]?.kind ?? 'stripe'}`);
    return group(
      'wanted',
      at,
      title,
      disks.map((disk) => ({ ...disk, isUnnamed: true })),
    );
  });
  const side = (label: string, groups: readonly DrawnGroup[]): JSX.Element => (
    <div>
      <p class="widget-subtitle ab-title">{label}</p>
      {groups.length > 0 ? (
        <PoolDrawing lang={lang} label={label} groups={groups} scale={scale} isCompact />
      ) : (
        <p class="widget-note">{text('empty')}</p>
      )}
    </div>
  );
  return (
    <div class="ab-pools">
      {side(setupText('pool'), current)}
      {side(text('wanted'), wanted)}
      <PoolLegend lang={lang} groups={[...current, ...wanted]} />
    </div>
  );
}
