/** An input for an integer within a range. */

import { accepted, type Checked, rangeIssue, refused } from '#availability/issue.ts';
import { exact, formatNumber } from '#availability/notation/format-number.ts';
import { readQuantity } from '#availability/notation/quantity.ts';
import type { Unit } from '#availability/notation/units.ts';
import { useLang } from '../frame/lang.ts';
import { NotationField, type NumberFieldProps } from './NotationField.tsx';
import { fieldNote } from './reading-note.ts';

interface Props extends NumberFieldProps {
  /** The unit of the value. Input in a related unit is converted to it. */
  readonly unit?: Unit;
  readonly minimum: number;
  readonly maximum: number;
}

export function WholeNumberField({ minimum, maximum, unit = '', ...field }: Props) {
  const lang = useLang();
  const format = (number: number) => formatNumber(number, lang, exact);
  const read = (text: string): Checked<number> => {
    const number = readQuantity(text, lang, unit);
    if (!number.ok) return number;
    if (!Number.isInteger(number.value)) return refused({ code: 'not-whole', value: number.value });
    const issue = rangeIssue(number.value, { minimum, maximum });
    return issue ? refused(issue) : accepted(number.value);
  };
  return (
    <NotationField
      {...field}
      format={format}
      read={read}
      explain={(text) => fieldNote(text, lang, unit, {})}
      notation={{ limit: format, example: format(minimum) }}
      inputMode="numeric"
    />
  );
}
