/**
 * The vdev builder's form for the rack, the set of disks available for the pool. It adds disks and removes unused
 * ones.
 */
import { useState } from 'preact/hooks';
import {
  type CatalogueDisk,
  catalogueDisks,
  diskCatalogue,
  diskSizeRange,
  maxRackSlots,
  unassignedSlots,
} from '../../../../course/models/pool-design/design.ts';
import { addDisks, removeDisks } from '../../../../course/models/pool-design/edit.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { NumberField } from '../../../ui/controls/NumberField.tsx';
import { Select, SelectInput } from '../../../ui/controls/Select.tsx';
import { WholeNumberField } from '../../../ui/controls/WholeNumberField.tsx';
import type { EditorProps } from './props.ts';
import { builderTexts } from './texts.ts';

/** Decimal units, as disks are sold, and the binary ones of virtual disks. */
const units = { GB: 1e9, TB: 1e12, GiB: 2 ** 30, TiB: 2 ** 40 } as const;
const unitNames = ['GB', 'TB', 'GiB', 'TiB'] as const satisfies readonly (keyof typeof units)[];

export function RackEditor({ lang, linked }: EditorProps) {
  const { id, settings: design, change } = linked;
  const text = builderTexts(lang);
  const [count, setCount] = useState(1);
  const [kind, setKind] = useState<CatalogueDisk | 'own'>('hdd4');
  const [amount, setAmount] = useState(2);
  const [unit, setUnit] = useState<keyof typeof units>('TB');
  const freeSlots = maxRackSlots - design.rack.filter((bytes) => bytes > 0).length;
  const wanted = Math.min(count, freeSlots);
  const bytes = kind === 'own' ? Math.round(amount * units[unit]) : diskCatalogue[kind];
  const range = {
    minimum: diskSizeRange.minimum / units[unit],
    maximum: diskSizeRange.maximum / units[unit],
  };
  const free = unassignedSlots(design);
  const kinds = [...catalogueDisks, 'own'] as const;
  return (
    <fieldset class="vb-editor">
      <legend class="sr-only">{text('add')}</legend>
      {freeSlots === 0 ? <p class="field-hint">{text('rackFull', { limit: maxRackSlots })}</p> : null}
      <div class="field-grid">
        <WholeNumberField
          lang={lang}
          id={`${id}-add-count`}
          label={text('addCount')}
          value={Math.max(1, wanted)}
          minimum={1}
          maximum={Math.max(1, freeSlots)}
          onChange={setCount}
        />
        <Select
          id={`${id}-add-size`}
          label={text('addSize')}
          options={kinds.map((value) => ({ value, label: text(`size.${value}`) }))}
          value={kind}
          onChange={setKind}
        />
        {kind === 'own' ? (
          <NumberField
            lang={lang}
            id={`${id}-own`}
            label={text('ownSize')}
            value={amount}
            unit={unit}
            range={range}
            onChange={setAmount}
          >
            <SelectInput
              class="input field-unit"
              aria-label={text('ownUnit')}
              options={unitNames}
              value={unit}
              onChange={setUnit}
            />
          </NumberField>
        ) : null}
      </div>
      <div class="button-row">
        <Button disabled={freeSlots === 0} onClick={() => change(addDisks(design, bytes, wanted))}>
          {text.plural('addButton', wanted)}
        </Button>
        <Button disabled={free.length === 0} onClick={() => change(removeDisks(design, free))}>
          {text('removeFree')}
        </Button>
      </div>
    </fieldset>
  );
}
