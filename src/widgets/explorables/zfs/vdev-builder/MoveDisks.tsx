/** What can be done with the selected disks: the keyboard's way to what dragging does. */

import { useState } from 'preact/hooks';
import { type Design, freePlaces } from '../../../../course/models/pool-design/design.ts';
import { moveDisks, removeDisks, type Target } from '../../../../course/models/pool-design/edit.ts';
import { diskName } from '../../../../simulator/hardware/disk-name.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { Select } from '../../../ui/controls/Select.tsx';
import { vdevName } from './labels.ts';
import type { EditorProps } from './props.ts';
import { builderTexts } from './texts.ts';

interface Props extends EditorProps {
  readonly selected: readonly number[];
  readonly select: (places: readonly number[]) => void;
}

export function MoveDisks({ lang, linked, selected, select }: Props) {
  const { id, settings: design, change } = linked;
  const text = builderTexts(lang);
  const [wanted, setWanted] = useState<Target>('new');
  const options: { value: Target; label: string }[] = [
    { value: 'new', label: text('target.new') },
    ...design.vdevs.map((_, at) => ({ value: at, label: vdevName(lang, design, at) })),
    { value: 'rack', label: text('target.rack') },
  ];
  const target = options.some((option) => option.value === wanted) ? wanted : 'new';
  const free = freePlaces(design);
  const areAllFree = selected.every((place) => free.includes(place));
  const run = (next: Design) => {
    change(next);
    select([]);
  };
  const isOff = selected.length === 0;
  return (
    <div class="vb-move">
      <p class="vb-selected" role="status">
        {isOff ? text('drawing') : text('selectedDisks', { names: selected.map(diskName).join(', ') })}
      </p>
      <div class="vb-move-row" hidden={isOff}>
        <Select
          id={`${id}-target`}
          label={text('moveTo')}
          options={options}
          value={target}
          onChange={setWanted}
        />
        <Button onClick={() => run(moveDisks(design, selected, target))}>{text('move')}</Button>
        <Button disabled={!areAllFree} onClick={() => run(removeDisks(design, selected))}>
          {text('takeOut')}
        </Button>
        <Button onClick={() => select([])}>{text('clearSelection')}</Button>
      </div>
      {isOff || areAllFree ? null : <p class="field-hint">{text('takeOutHint')}</p>}
    </div>
  );
}
