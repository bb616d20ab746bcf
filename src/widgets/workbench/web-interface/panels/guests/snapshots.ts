/** A guest's snapshots as a tree that ends in its present state. */
import type { Context } from '#course/web-interface/action.ts';
import { selectedFile } from '#course/web-interface/actions/guests/guest.ts';
import { removeSnapshot, rollBack, takeSnapshot } from '#course/web-interface/actions/guests/snapshots.ts';
import { clockText, dateText, wallTime } from '#simulator/os/wall-clock.ts';
import type { Part, Row } from '../../panel.ts';

export function snapshotsPage(context: Context): Part[] {
  const { world, host, text } = context;
  const { config, snapshots } = selectedFile(context);
  const isVm = context.selected?.type === 'qemu';
  const sorted = Object.entries(snapshots).sort(([, a], [, b]) => Number(a.snaptime) - Number(b.snaptime));
  const parentOf = ({ parent = '' }) => (Object.hasOwn(snapshots, parent) ? parent : undefined);
  const cells = (name: string, ram: string, ...rest: string[]) => [name, ...(isVm ? [ram] : []), ...rest];

  function childrenOf(parent: string | undefined, level: number): Row[] {
    const rows = sorted
      .filter(([, snapshot]) => parentOf(snapshot) === parent)
      .flatMap(([id, { vmstate, snaptime = 0, snapstate, description = '' }]) => {
        const time = wallTime(world, host, Number(snaptime) * 1000 - world.kernel.startEpochMs);
        const date = snapstate ?? `${dateText(time)} ${clockText(time)}`;
        const row = { id, level, cells: cells(id, text(vmstate ? 'yes' : 'no'), date, description.trim()) };
        return [row, ...childrenOf(id, level + 1)];
      });
    if (parentOf(config) !== parent) return rows;
    return [...rows, { id: 'current', level, cells: cells(text('snapshotNow'), '', '', text('youAreHere')) }];
  }

  return [
    {
      kind: 'table',
      title: text('page.snapshots'),
      hidesTitle: true,
      head: cells(text('name'), 'RAM', text('dateOrStatus'), text('description')),
      rows: childrenOf(undefined, 0),
      tools: [takeSnapshot, rollBack, { label: text('edit') }, removeSnapshot],
    },
  ];
}
