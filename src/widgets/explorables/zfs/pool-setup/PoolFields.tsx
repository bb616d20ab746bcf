/** The form for a pool's vdevs, free disks and fill level. It also reports pools that cannot be created. */
import type { JSX } from 'preact';
import type { VdevKind } from '../../../../course/models/pool-design/edit.ts';
import { isData } from '../../../../course/models/pool-design/purpose.ts';
import { diskCount, MAX_USED, type PoolRows, sizesOf } from '../../../../course/models/pool-design/rows.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { WholeNumberField } from '../../../ui/controls/WholeNumberField.tsx';
import { ONE_MIRROR, RowsEditor, TWO_DISKS } from './RowsEditor.tsx';
import { setupTexts } from './texts.ts';

export interface PoolForm extends PoolRows {
  readonly used: number;
}

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly kinds: readonly VdevKind[];
  readonly maxDisks: number;
  readonly hasPurposes?: boolean | undefined;
  readonly value: PoolForm;
  readonly onChange: (form: PoolForm) => void;
}

export function PoolFields({ lang, id, kinds, maxDisks, hasPurposes, value, onChange }: Props): JSX.Element {
  const text = setupTexts(lang);
  const rows = [...value.vdevs, ...value.free];
  const context = { lang, remainingDisks: maxDisks - diskCount(rows), knownSizes: rows.flatMap(sizesOf) };
  return (
    <div class="setup-fields">
      <div>
        <RowsEditor
          {...context}
          id={`${id}-vdevs`}
          legend={text('pool')}
          kinds={kinds}
          hasPurposes={hasPurposes}
          firstRow={ONE_MIRROR}
          value={value.vdevs}
          onChange={(vdevs) => onChange({ ...value, vdevs })}
        />
        {!value.vdevs.some(isData) && (
          <p class="field-issue" role="alert">
            {text('noVdev')}
          </p>
        )}
        <p class="field-hint">{text('sizeHint')}</p>
      </div>
      <RowsEditor
        {...context}
        id={`${id}-free`}
        legend={text('free')}
        firstRow={TWO_DISKS}
        value={value.free}
        onChange={(free) => onChange({ ...value, free })}
      />
      <WholeNumberField
        lang={lang}
        id={`${id}-used`}
        label={text('used')}
        unit="%"
        minimum={0}
        maximum={MAX_USED}
        value={value.used}
        onChange={(used) => onChange({ ...value, used })}
      />
    </div>
  );
}
