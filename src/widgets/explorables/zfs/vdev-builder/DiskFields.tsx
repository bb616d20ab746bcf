/** The capacity tool's fields for the number and size of the disks whose layouts it compares, and for the data on them. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { type Design, maxRackSlots } from '#course/models/pool-design/design.ts';
import { arrangedSlots, withDisks } from '#course/models/pool-design/layouts.ts';
import { type DiskRow, diskRow, sizesOf } from '#course/models/pool-design/rows.ts';
import { RowFields } from '../pool-setup/RowFields.tsx';
import { TWO_DISKS } from '../pool-setup/RowsEditor.tsx';
import { BlockSize } from './Properties.tsx';
import type { EditorProps } from './props.ts';
import { builderTexts } from './texts.ts';

export function DiskFields({ lang, linked }: EditorProps): JSX.Element {
  const { id, settings: design, change } = linked;
  // Successive entries start from the same design, so that typing the 1 of 12 does not lose its layout.
  const [entry, setEntry] = useState<{ readonly from: Design; readonly row: DiskRow; readonly to: Design }>();
  const sizes = arrangedSlots(design).map((slot) => design.rack[slot] ?? 0);
  const { from, row } =
    entry?.to === design ? entry : { from: design, row: sizes.length > 0 ? diskRow(sizes) : TWO_DISKS };
  const otherDisks = design.vdevs.flatMap(({ disks }) => disks).length - sizes.length;
  return (
    <div class="vb-disks">
      <RowFields
        lang={lang}
        id={`${id}-disks`}
        name={builderTexts(lang)('yourDisks')}
        row={row}
        remainingDisks={maxRackSlots - otherDisks - row.count}
        knownSizes={design.rack}
        onChange={(changes) => {
          const next = { ...row, ...changes };
          const to = withDisks(from, sizesOf(next));
          setEntry({ from, row: next, to });
          change(to);
        }}
      >
        <BlockSize lang={lang} linked={linked} />
      </RowFields>
    </div>
  );
}
