/** Form fields for one row of a pool setup: the vdev type, and the number and size of its disks. */
import type { JSX } from 'preact';
import { type Checked, rangeIssue, refused } from '../../../../availability/issue.ts';
import { diskCatalogue, diskSizeRange } from '../../../../course/models/pool-design/design.ts';
import type { VdevKind } from '../../../../course/models/pool-design/edit.ts';
import { type DiskRow, requiredDisks, type VdevRow } from '../../../../course/models/pool-design/rows.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Select, SelectInput } from '../../../ui/controls/Select.tsx';
import { TextField } from '../../../ui/controls/TextField.tsx';
import { useDraft } from '../../../ui/controls/useDraft.ts';
import { readSizes, sizesText, sizeText } from './size-notation.ts';
import { setupTexts } from './texts.ts';
import './pool-setup.css';

export interface RowContext {
  readonly lang: Lang;
  readonly id: string;
  /** The vdev types to choose from. If absent, the row describes plain disks and has no type field. */
  readonly kinds?: readonly VdevKind[] | undefined;
  /** The number of disks that can still be added. */
  readonly remainingDisks: number;
  /** The exact sizes of the disks in use. */
  readonly knownSizes: readonly number[];
}

interface Props extends RowContext {
  readonly row: DiskRow & Partial<VdevRow>;
  readonly onChange: (changes: Partial<VdevRow>) => void;
}

const maxCount = ({ row, remainingDisks }: Props): number => row.count + Math.max(0, remainingDisks);

function SizeField(props: Props): JSX.Element {
  const { lang, id, row, knownSizes, onChange } = props;
  const text = setupTexts(lang);
  const read = (typed: string): Checked<readonly number[]> => {
    const sizes = readSizes(typed, lang, knownSizes);
    const issue = sizes.ok && rangeIssue(sizes.value.length, { maximum: maxCount(props) });
    return issue ? refused(issue) : sizes;
  };
  const draft = useDraft({
    value: row.sizes,
    format: (sizes) => sizesText(lang, { ...row, sizes }),
    identify: String,
    read,
    onChange: (sizes) => onChange({ sizes, count: sizes.length > 1 ? sizes.length : row.count }),
  });
  // The field has limits for the number of disks as well as for their size.
  const formatLimit = (value: number): string =>
    value < diskSizeRange.minimum ? text('countLimit', { count: value }) : sizeText(lang, value);
  return (
    <div class="setup-size">
      <TextField
        lang={lang}
        id={`${id}-size`}
        label={text('size')}
        draft={draft}
        lastValidText={sizesText(lang, row)}
        notation={{ limit: formatLimit, example: sizeText(lang, diskCatalogue.hdd4) }}
      />
    </div>
  );
}

export function RowFields(props: Props): JSX.Element {
  const { lang, id, kinds, row, onChange } = props;
  const text = setupTexts(lang);
  const { kind = 'stripe', count } = row;
  const minDisks = kinds && requiredDisks({ kind, count });
  return (
    <>
      {kinds && (
        <Select
          id={`${id}-kind`}
          label={text('kind')}
          options={kinds.map((value) => ({ value, label: text(`kind.${value}`) }))}
          value={kind}
          onChange={(chosen) => onChange({ kind: chosen })}
        />
      )}
      <div class="field">
        <label class="field-label" for={`${id}-count`}>
          {text('count')}
        </label>
        <SelectInput
          id={`${id}-count`}
          aria-invalid={minDisks !== undefined}
          aria-describedby={minDisks ? `${id}-issue` : undefined}
          options={Array.from({ length: maxCount(props) }, (_, at) => at + 1)}
          value={count}
          onChange={(chosen) => onChange({ count: chosen })}
        />
      </div>
      <SizeField {...props} />
      {minDisks && (
        <p class="field-issue setup-issue" id={`${id}-issue`} role="alert">
          {text('tooFew', { kind: text(`kind.${kind}`), least: minDisks })}
        </p>
      )}
    </>
  );
}
