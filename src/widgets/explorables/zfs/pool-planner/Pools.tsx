/** Draws the current pool with its free disks, and the pool that the plan leads to. */
import type { JSX } from 'preact';
import { isAuxiliary, isData, purposeOf } from '../../../../course/models/pool-design/purpose.ts';
import type { AnswerView } from '../../../../course/models/pool-planner/model.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { isLarger } from '../../../../simulator/zfs/planner/disk-choice.ts';
import { layoutKeyword, vdevName } from '../../../../simulator/zfs/planner/format.ts';
import { allDisks } from '../../../../simulator/zfs/planner/goal.ts';
import { diskSizes, smallestDiskBytes } from '../../../../simulator/zfs/planner/state.ts';
import type { PlanVdev } from '../../../../simulator/zfs/planner/task.ts';
import { PoolDrawing } from '../pool-drawing/PoolDrawing.tsx';
import type { DrawnGroup } from '../pool-drawing/parts.ts';
import { purposeName } from '../pool-setup/purpose-text.ts';
import { setupTexts } from '../pool-setup/texts.ts';
import { plannerTexts } from './texts.ts';

const ROWS = 2;

function vdevGroup(lang: Lang, vdev: PlanVdev, isUnnamed: boolean): DrawnGroup {
  const purpose = purposeOf(vdev);
  const smallest = smallestDiskBytes(vdev);
  const isSingle = vdev.layout.type === 'disk';
  const name = isSingle ? '' : isUnnamed ? layoutKeyword(vdev.layout) : vdevName(vdev);
  const role = isData(vdev) ? '' : purposeName(lang, purpose);
  return {
    name: isAuxiliary(vdev) ? vdevName(vdev) : String(vdev.id),
    kind: 'vdev',
    purpose,
    title: `${role} ${name}`.trim() || plannerTexts(lang)('single'),
    disks: vdev.disks.map((disk) => ({
      ...disk,
      isUnnamed,
      usableBytes: isLarger(disk.sizeBytes, smallest) ? smallest : disk.sizeBytes,
    })),
  };
}

export function Pools({ lang, view }: { readonly lang: Lang; readonly view: AnswerView }): JSX.Element {
  const { task, answer } = view;
  const setupText = setupTexts(lang);
  const current = task.start.map((vdev) => vdevGroup(lang, vdev, false));
  if (task.free.length > 0)
    current.push({ name: 'free', kind: 'free', title: setupText('free'), disks: task.free });
  const after: readonly PlanVdev[] = answer.ok
    ? answer.vdevs
    : task.wanted.map(({ sizes, ...vdev }, id) => ({
        ...vdev,
        id,
        ashift: 0,
        disks: sizes.map((sizeBytes, at) => ({ name: `${id}.${at}`, sizeBytes })),
      }));
  const sizes = diskSizes([...allDisks(task), ...after.flatMap(({ disks }) => disks)]);
  const scale = { largestBytes: Math.max(...sizes), rows: ROWS };
  const side = (label: string, groups: readonly DrawnGroup[]): JSX.Element => (
    <>
      <p class="ab-title">{label}</p>
      <PoolDrawing lang={lang} label={label} groups={groups} scale={scale} isCompact />
    </>
  );
  return (
    <div class="widget-stack ab-pools">
      {side(plannerTexts(lang)('today'), current)}
      {side(
        plannerTexts(lang)(answer.ok ? 'result' : 'wanted'),
        after.map((vdev) => vdevGroup(lang, vdev, !answer.ok)),
      )}
    </div>
  );
}
