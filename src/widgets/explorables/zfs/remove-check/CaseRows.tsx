/** The vdevs of the pool as rows of selects. */

import { type CaseRow, limits, purposes, rowKinds } from '../../../../course/models/remove-check/case.ts';
import { RowList } from '../../../ui/controls/RowList.tsx';
import { Select } from '../../../ui/controls/Select.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { builderTexts } from '../vdev-builder/texts.ts';
import { removeTexts } from './texts.ts';

const counts = Array.from({ length: limits.count }, (_, at) => at + 1);
const added: CaseRow = { purpose: 'data', kind: 'mirror', count: 2, ashift: 12 };

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly value: readonly CaseRow[];
  readonly onChange: (rows: readonly CaseRow[]) => void;
}

export function CaseRows({ lang, id, value: rows, onChange }: Props) {
  const text = removeTexts(lang);
  const builder = builderTexts(lang);
  return (
    <RowList
      legend={text('rows')}
      rows={rows}
      max={limits.rows}
      onChange={onChange}
      onAdd={() => onChange([...rows, added])}
      words={{
        add: text('addRow'),
        remove: text('remove'),
        removeRow: (number) => text('removeRow', { number }),
      }}
    >
      {(row, edit, number) => {
        const field = <Key extends keyof CaseRow>(key: Key) => ({
          id: `${id}-${number}-${key}`,
          value: row[key],
          onChange: (value: CaseRow[Key]) => edit({ [key]: value }),
        });
        const isSingle = row.purpose === 'cache' || row.purpose === 'spare';
        return (
          <>
            <Select
              {...field('purpose')}
              label={text('purpose')}
              options={purposes.map((value) => ({ value, label: text(`purpose.${value}`) }))}
            />
            {!isSingle && (
              <Select
                {...field('kind')}
                label={builder('kind')}
                options={rowKinds.map((value) => ({ value, label: builder(`kind.${value}`) }))}
              />
            )}
            <Select {...field('count')} label={builder('addCount')} options={counts} />
            {!isSingle && <Select {...field('ashift')} label={builder('ashift')} options={[9, 12]} />}
          </>
        );
      }}
    </RowList>
  );
}
