/** The vdev builder's drawing of the pool and the free disks. Drag disks, or select them and then pick a target. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { type Design, slotOfDisk } from '../../../../course/models/pool-design/design.ts';
import { moveDisks, removeDisks, type Target } from '../../../../course/models/pool-design/edit.ts';
import { diskName } from '../../../../simulator/hardware/disk-name.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { PoolDrawing } from '../pool-drawing/PoolDrawing.tsx';
import { PoolLegend } from '../pool-drawing/PoolLegend.tsx';
import type { Part } from '../pool-drawing/parts.ts';
import { designGroups, groupOfDisk, targetOf } from './groups.ts';
import type { EditorProps } from './props.ts';
import { builderTexts } from './texts.ts';

interface Props extends EditorProps {
  /** The pool's usage in percent. */
  readonly used: number;
  /** The vdev that the form edits. */
  readonly editedVdev: number;
  readonly onEditVdev: (at: number) => void;
}

const ROWS = 3;

export function DesignBoard({ lang, linked, used, editedVdev, onEditVdev }: Props): JSX.Element {
  const { settings: design, change } = linked;
  const text = builderTexts(lang);
  const [selection, setSelection] = useState<{
    readonly design: Design;
    readonly places: readonly number[];
  }>();
  if (selection && selection.design !== design) setSelection(undefined);
  const selected = selection?.places ?? [];
  const select = (places: readonly number[]): void => setSelection({ design, places });
  const scale = { largestBytes: Math.max(1, ...design.rack), rows: ROWS };
  const groups = designGroups(lang, design, used, scale);

  const canMove = (places: readonly number[], target: Target): boolean =>
    places.some((place) => groupOfDisk(design, place) !== target);
  const move = (places: readonly number[], target: Target): void => {
    select([]);
    if (!canMove(places, target)) return;
    const next = moveDisks(design, places, target);
    change(next);
    const destination = groupOfDisk(next, places[0] ?? -1);
    if (typeof destination === 'number') onEditVdev(destination);
  };
  const pick = (part: Part): void => {
    const place = slotOfDisk(design, part.name);
    const target = targetOf(design, part);
    if (place !== undefined)
      select(selected.includes(place) ? selected.filter((other) => other !== place) : [...selected, place]);
    else if (selected.length > 0) move(selected, target);
    else if (typeof target === 'number') onEditVdev(target);
  };
  const draggedWith = ({ name }: Part): readonly number[] => {
    const place = slotOfDisk(design, name);
    if (place === undefined) return design.vdevs[Number(name)]?.disks ?? [];
    return selected.includes(place) ? selected : [place];
  };

  const names = selected.map(diskName);
  return (
    <div
      class="vb-board"
      data-selecting={names.length > 0}
      onKeyDownCapture={({ key }) => key === 'Escape' && select([])}
    >
      <PoolDrawing
        lang={lang}
        label={text('pool', { name: design.pool })}
        groups={groups}
        scale={scale}
        isCompact
        selected={[
          { kind: 'group', name: String(editedVdev) },
          ...names.map((name): Part => ({ kind: 'disk', name })),
        ]}
        actionAt={(part) =>
          part.kind === 'bay' && canMove(selected, targetOf(design, part)) ? 'move' : undefined
        }
        onPick={pick}
        drag={{
          onStart: (part) => select(draggedWith(part)),
          onDrop: (part, target) => (target ? move(draggedWith(part), targetOf(design, target)) : select([])),
        }}
      />
      <div class="vb-board-foot">
        <PoolLegend lang={lang} groups={groups} />
        <p role="status">
          {names.length > 0 ? text('selectedDisks', { names: names.join(', ') }) : text('drawing')}
        </p>
        {names.length > 0 && !canMove(selected, 'rack') && (
          <Button onClick={() => change(removeDisks(design, selected))}>{text('takeOut')}</Button>
        )}
      </div>
    </div>
  );
}
