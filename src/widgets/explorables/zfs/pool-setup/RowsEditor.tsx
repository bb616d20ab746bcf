/** Edits a list of vdevs or of free disks. */
import type { JSX } from 'preact';
import { diskCatalogue } from '../../../../course/models/pool-design/design.ts';
import type { DiskRow, VdevRow } from '../../../../course/models/pool-design/rows.ts';
import { RowList } from '../../../ui/controls/RowList.tsx';
import { type RowContext, RowFields } from './RowFields.tsx';
import { setupTexts } from './texts.ts';

export const TWO_DISKS: DiskRow = { count: 2, sizes: [diskCatalogue.hdd4] };
export const ONE_MIRROR: VdevRow = { kind: 'mirror', ...TWO_DISKS };

interface Props<Row extends DiskRow> extends RowContext {
  readonly legend: string;
  readonly value: readonly Row[];
  readonly onChange: (rows: readonly Row[]) => void;
  /** The row that Add inserts into an empty list. Otherwise Add copies the last row. */
  readonly firstRow: NoInfer<Row>;
}

export function RowsEditor<Row extends DiskRow>(props: Props<Row>): JSX.Element {
  const { legend, value: rows, onChange, firstRow, ...context } = props;
  const { lang, id, remainingDisks } = context;
  const text = setupTexts(lang);
  const added = rows.at(-1) ?? firstRow;
  return (
    <RowList
      legend={legend}
      rows={rows}
      max={rows.length + remainingDisks}
      onChange={onChange}
      onAdd={() => onChange([...rows, { ...added, count: Math.min(added.count, remainingDisks) }])}
      words={{
        add: text('addRow', { list: legend }),
        remove: text('remove'),
        removeRow: (number) => text('removeRow', { number, list: legend }),
        full: text('full'),
      }}
    >
      {(row, edit, number) => (
        <RowFields
          {...context}
          id={`${id}-${number}`}
          row={row}
          onChange={(changes) => edit({ ...row, ...changes })}
        />
      )}
    </RowList>
  );
}
