/** The removal check's form for editing the pool, with one row for each vdev. */

import { ashiftRange, diskCatalogue } from '../../../../course/models/pool-design/design.ts';
import { diskCount, KINDS_WITHOUT_DRAID, sizesOf } from '../../../../course/models/pool-design/rows.ts';
import { type CaseRow, limits, purposes } from '../../../../course/models/remove-check/case.ts';
import { isAuxiliary } from '../../../../course/models/remove-check/vdevs.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { RowList } from '../../../ui/controls/RowList.tsx';
import { Select } from '../../../ui/controls/Select.tsx';
import { RowFields } from '../pool-setup/RowFields.tsx';
import { builderTexts } from '../vdev-builder/texts.ts';
import { removeTexts } from './texts.ts';

const ASHIFTS = [...Array(ashiftRange.maximum + 1).keys()].slice(ashiftRange.minimum);

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly value: readonly CaseRow[];
  readonly onChange: (rows: readonly CaseRow[]) => void;
}

export function CaseRows({ lang, id, value: rows, onChange }: Props) {
  const text = removeTexts(lang);
  const builder = builderTexts(lang);
  const remainingDisks = limits.disks - diskCount(rows);
  const { sizes = [diskCatalogue.ssd960], ashift = 12 } = rows[0] ?? {};
  const added: CaseRow = {
    purpose: 'data',
    kind: 'mirror',
    count: Math.min(2, remainingDisks),
    sizes,
    ashift,
  };
  return (
    <RowList
      legend={text('rows')}
      rows={rows}
      max={rows.length + remainingDisks}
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
        const isAuxiliaryVdev = isAuxiliary(row);
        return (
          <>
            <Select
              {...field('purpose')}
              label={text('purpose')}
              options={purposes.map((value) => ({ value, label: text(`purpose.${value}`) }))}
            />
            <RowFields
              lang={lang}
              id={`${id}-${number}`}
              kinds={isAuxiliaryVdev ? undefined : KINDS_WITHOUT_DRAID}
              remainingDisks={remainingDisks}
              knownSizes={rows.flatMap(sizesOf)}
              row={row}
              onChange={edit}
            />
            {!isAuxiliaryVdev && <Select {...field('ashift')} label={builder('ashift')} options={ASHIFTS} />}
          </>
        );
      }}
    </RowList>
  );
}
