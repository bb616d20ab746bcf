/** Edits the type and width of one vdev, and adds and removes vdevs. */

import { unassignedSlots } from '../../../../course/models/pool-design/design.ts';
import {
  addVdev,
  kindOf,
  removeVdev,
  setDiskCount,
  setDraid,
  setKind,
  vdevKinds,
} from '../../../../course/models/pool-design/edit.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { Select } from '../../../ui/controls/Select.tsx';
import { WholeNumberField } from '../../../ui/controls/WholeNumberField.tsx';
import { vdevName } from './labels.ts';
import type { EditorProps } from './props.ts';
import { builderTexts } from './texts.ts';

interface Props extends EditorProps {
  readonly selected: number;
  readonly select: (at: number) => void;
}

export function VdevEditor({ lang, linked, selected, select }: Props) {
  const { id, settings: design, change } = linked;
  const text = builderTexts(lang);
  const vdev = design.vdevs[selected];
  const free = unassignedSlots(design).length;
  const add = () => {
    const next = addVdev(design);
    change(next);
    select(next.vdevs.length - 1);
  };
  return (
    <fieldset class="vb-editor">
      <legend class="sr-only">{text('vdev')}</legend>
      {vdev ? (
        <div class="vb-fields">
          <Select
            id={`${id}-vdev`}
            label={text('vdev')}
            options={design.vdevs.map((_, at) => ({ value: at, label: vdevName(lang, design, at) }))}
            value={selected}
            onChange={select}
          />
          <Select
            id={`${id}-kind`}
            label={text('kind')}
            options={vdevKinds.map((value) => ({ value, label: text(`kind.${value}`) }))}
            value={kindOf(vdev)}
            onChange={(kind) => {
              if (kind === 'stripe') select(0);
              change(setKind(design, selected, kind));
            }}
          />
          <WholeNumberField
            lang={lang}
            id={`${id}-count`}
            label={text('count')}
            value={vdev.disks.length}
            minimum={1}
            maximum={vdev.disks.length + free}
            onChange={(count) => change(setDiskCount(design, selected, count))}
          />
          {vdev.layout.type === 'draid' ? (
            <>
              <WholeNumberField
                lang={lang}
                id={`${id}-data`}
                label={text('draidData')}
                value={vdev.layout.data}
                minimum={1}
                maximum={99}
                onChange={(data) => change(setDraid(design, selected, { data }))}
              />
              <WholeNumberField
                lang={lang}
                id={`${id}-spares`}
                label={text('draidSpares')}
                value={vdev.layout.spares}
                minimum={0}
                maximum={99}
                onChange={(spares) => change(setDraid(design, selected, { spares }))}
              />
            </>
          ) : null}
        </div>
      ) : null}
      <div class="button-row">
        <Button disabled={free === 0} onClick={add}>
          {text(vdev ? 'addVdev' : 'firstVdev')}
        </Button>
        {vdev ? (
          <Button onClick={() => change(removeVdev(design, selected))}>{text('removeVdev')}</Button>
        ) : null}
      </div>
    </fieldset>
  );
}
