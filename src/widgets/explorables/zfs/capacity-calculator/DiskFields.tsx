/** Renders the ZFS capacity calculator's main inputs as a sentence: disk count and size, type of data and block size. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { arrangedSlots, withDisks } from '#course/models/capacity-calculator/layouts.ts';
import { followRecommendation } from '#course/models/capacity-calculator/recommendation.ts';
import { blockSizeKinds, type Design, maxRackSlots } from '#course/models/pool-setup/design.ts';
import { type DiskRow, diskRow, sizesOf } from '#course/models/pool-setup/rows.ts';
import { Select, useLang } from '../../../authoring.ts';
import { SizeField } from '../pool-setup/RowFields.tsx';
import { TWO_DISKS } from '../pool-setup/RowsEditor.tsx';
import { setupTexts } from '../pool-setup/texts.ts';
import { BlockSize } from './Properties.tsx';
import type { EditorProps } from './props.ts';
import { capacityTexts } from './texts.ts';

export function DiskFields({ linked, isTool }: EditorProps & { readonly isTool: boolean }): JSX.Element {
  const lang = useLang();
  const text = capacityTexts(lang);
  const { id, settings: design, change } = linked;
  // Successive edits start from the same design, so that typing the 1 of 12 does not discard its layout.
  const [entry, setEntry] = useState<{ readonly from: Design; readonly row: DiskRow; readonly to: Design }>();
  const sizes = arrangedSlots(design).map((slot) => design.rack[slot] ?? 0);
  const { from, row } =
    entry?.to === design ? entry : { from: design, row: sizes.length > 0 ? diskRow(sizes) : TWO_DISKS };
  const otherDisks = design.vdevs.flatMap(({ disks }) => disks).length - sizes.length;
  const follow = (before: Design, after: Design) => (isTool ? followRecommendation(before, after) : after);
  const changeRow = (changes: Partial<DiskRow>): void => {
    const next = { ...row, ...changes };
    const to = follow(from, withDisks(from, sizesOf(next)));
    setEntry({ from, row: next, to });
    change(to);
  };
  return (
    <fieldset class="field-sentence" aria-label={text('yourDisks')}>
      <span>{text('sentence.count')}</span>
      <Select
        id={`${id}-disks-count`}
        label={setupTexts(lang)('count')}
        options={Array.from({ length: maxRackSlots - otherDisks }, (_, at) => at + 1)}
        value={row.count}
        onChange={(count) => changeRow({ count })}
      />
      <span>{text.plural('sentence.size', row.count)}</span>
      <SizeField
        id={`${id}-disks`}
        row={row}
        remainingDisks={maxRackSlots - otherDisks - row.count}
        knownSizes={design.rack}
        onChange={changeRow}
      />
      <span>{text('sentence.owner')}</span>
      <Select
        {...linked.field('owner')}
        onChange={(owner) => change(follow(design, { ...design, owner }))}
        label={text('owner')}
        options={blockSizeKinds.map((value) => ({ value, label: text(`owner.${value}`) }))}
      />
      <span>{text('sentence.block')}</span>
      <BlockSize linked={linked} />
    </fieldset>
  );
}
