/** The vdevs of a pool, or the free disks, as rows of selects. */

import { catalogueDisks } from '../../../../course/models/pool-design/design.ts';
import { vdevKinds } from '../../../../course/models/pool-design/edit.ts';
import { type DiskRow, limits, type VdevRow } from '../../../../course/models/pool-planner/journey.ts';
import { RowList } from '../../../ui/controls/RowList.tsx';
import { Select } from '../../../ui/controls/Select.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { builderTexts } from '../vdev-builder/texts.ts';
import { type JourneyText, journeyTexts } from './texts.ts';

const counts = Array.from({ length: limits.disksPerRow }, (_, at) => at + 1);

/** A row of free disks has no kind. */
type Row = DiskRow & Partial<VdevRow>;

interface Props<One extends Row> {
  readonly lang: Lang;
  readonly id: string;
  readonly legend: JourneyText;
  readonly value: readonly One[];
  readonly onChange: (rows: readonly One[]) => void;
  readonly added: NoInfer<One>;
}

export function RowsEditor<One extends Row>({ lang, id, legend, value: rows, onChange, added }: Props<One>) {
  const text = journeyTexts(lang);
  const builder = builderTexts(lang);
  const list = text(legend);
  return (
    <RowList
      legend={list}
      rows={rows}
      max={limits.rows}
      onChange={onChange}
      onAdd={() => onChange([...rows, rows.at(-1) ?? added])}
      words={{
        add: text('addRow', { list }),
        remove: text('remove'),
        removeRow: (number) => text('removeRow', { number, list }),
      }}
    >
      {(row, edit, number) => (
        <>
          {row.kind && (
            <Select
              id={`${id}-kind-${number}`}
              label={builder('kind')}
              options={vdevKinds.map((value) => ({ value, label: builder(`kind.${value}`) }))}
              value={row.kind}
              onChange={(kind) => edit({ ...row, kind })}
            />
          )}
          <Select
            id={`${id}-count-${number}`}
            label={builder('addCount')}
            options={counts}
            value={row.count}
            onChange={(count) => edit({ ...row, count })}
          />
          <Select
            id={`${id}-disk-${number}`}
            label={builder('addSize')}
            options={catalogueDisks.map((value) => ({ value, label: builder(`size.${value}`) }))}
            value={row.disk}
            onChange={(disk) => edit({ ...row, disk })}
          />
        </>
      )}
    </RowList>
  );
}
