/** An input for a number within a range, with an optional unit. */

import type { ComponentChildren } from 'preact';
import type { Range } from '#availability/issue.ts';
import { exact, formatNumber } from '#availability/notation/format-number.ts';
import { readQuantity } from '#availability/notation/quantity.ts';
import type { Unit } from '#availability/notation/units.ts';
import { useLang } from '../frame/lang.ts';
import { NotationField, type NumberFieldProps } from './NotationField.tsx';
import { fieldNote } from './reading-note.ts';

interface Props extends NumberFieldProps {
  /** The unit of the value. Input in a related unit is converted to it. */
  readonly unit?: Unit;
  readonly range: Range;
  readonly children?: ComponentChildren;
}

export function NumberField({ range, unit = '', ...field }: Props) {
  const lang = useLang();
  const format = (number: number) => formatNumber(number, lang, exact);
  return (
    <NotationField
      {...field}
      format={format}
      read={(text) => readQuantity(text, lang, unit, range)}
      explain={(text) => fieldNote(text, lang, unit, range)}
      notation={{ limit: format, example: format(2.5) }}
      inputMode="decimal"
    />
  );
}
