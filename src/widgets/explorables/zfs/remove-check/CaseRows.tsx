/** The removal check's form for editing the pool. Each vdev has an ashift of its own. */
import type { JSX } from 'preact';
import { ashiftRange } from '../../../../course/models/pool-design/design.ts';
import { isAuxiliary } from '../../../../course/models/pool-design/purpose.ts';
import { diskCount, KINDS_WITHOUT_DRAID, sizesOf } from '../../../../course/models/pool-design/rows.ts';
import { type CaseRow, limits } from '../../../../course/models/remove-check/case.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Select } from '../../../ui/controls/Select.tsx';
import { ONE_MIRROR, RowsEditor } from '../pool-setup/RowsEditor.tsx';
import { removeTexts } from './texts.ts';

const ASHIFTS = [...Array(ashiftRange.maximum + 1).keys()].slice(ashiftRange.minimum);

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly value: readonly CaseRow[];
  readonly onChange: (rows: readonly CaseRow[]) => void;
}

export function CaseRows(props: Props): JSX.Element {
  const { lang, value: rows } = props;
  return (
    <RowsEditor
      {...props}
      legend={removeTexts(lang)('rows')}
      kinds={KINDS_WITHOUT_DRAID}
      hasPurposes
      firstRow={{ ...ONE_MIRROR, purpose: 'data', ashift: 12 }}
      remainingDisks={limits.disks - diskCount(rows)}
      knownSizes={rows.flatMap(sizesOf)}
    >
      {(row, edit, id) =>
        !isAuxiliary(row) && (
          <Select
            id={`${id}-ashift`}
            label="ashift"
            options={ASHIFTS}
            value={row.ashift}
            onChange={(ashift) => edit({ ashift })}
          />
        )
      }
    </RowsEditor>
  );
}
