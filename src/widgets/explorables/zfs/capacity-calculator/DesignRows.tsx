/** The capacity tool's form for the pool: one row for each group of equal vdevs. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { type Design, maxRackSlots } from '#course/models/pool-setup/design.ts';
import { vdevKinds } from '#course/models/pool-setup/edit.ts';
import { writeRack, writeVdevs } from '#course/models/pool-setup/notation.ts';
import { diskCount, type PoolRows, toRows, withRows } from '#course/models/pool-setup/rows.ts';
import { useLang } from '../../../authoring.ts';
import { ONE_MIRROR, RowsEditor } from '../pool-setup/RowsEditor.tsx';
import type { EditorProps } from './props.ts';
import { capacityTexts } from './texts.ts';

const keyOf = ({ rack, vdevs }: Design): string => `${writeRack(rack)} ${writeVdevs(vdevs)}`;

export function DesignRows({ linked }: EditorProps): JSX.Element {
  const lang = useLang();
  const { id, settings: design, change } = linked;
  // A design lists single disks first, but a row must stay in its place while it is being edited.
  const [edited, setEdited] = useState<{ readonly rows: PoolRows; readonly key: string }>();
  const rows = edited?.key === keyOf(design) ? edited.rows : toRows(design);
  return (
    <div class="vb-rows">
      <RowsEditor
        id={id}
        legend={capacityTexts(lang)('pool', { name: design.pool })}
        kinds={vdevKinds}
        firstRow={ONE_MIRROR}
        remainingDisks={maxRackSlots - diskCount(rows.vdevs)}
        knownSizes={design.rack}
        value={rows.vdevs}
        onChange={(vdevs) => {
          const next = withRows(design, { ...rows, vdevs });
          setEdited({ rows: { ...rows, vdevs }, key: keyOf(next) });
          change(next);
        }}
      />
    </div>
  );
}
