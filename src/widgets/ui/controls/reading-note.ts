/** Notes that explain how an ambiguous or converted value was interpreted. */

import { type Range, rangeIssue } from '#availability/issue.ts';
import { formatNumber, significant } from '#availability/notation/format-number.ts';
import { quantityReadings } from '#availability/notation/quantity.ts';
import {
  convert,
  decimalCounterpart,
  isTimeUnit,
  type Quantity,
  type Unit,
} from '#availability/notation/units.ts';
import de from '#content/i18n/reading.de.json' with { type: 'json' };
import en from '#content/i18n/reading.en.json' with { type: 'json' };
import { unitSymbol } from '#i18n/duration.ts';
import { type Lang, narrowNoBreakSpace, noBreakSpace, separators } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

/**
 * Formats a quantity for a note. Groups digits with spaces, because a comma or point may be what made the input
 * ambiguous.
 */
function format({ value, unit }: Quantity, lang: Lang): string {
  const number = formatNumber(value, lang, significant(6)).replaceAll(
    separators[lang].group,
    narrowNoBreakSpace,
  );
  return `${number}${noBreakSpace}${unitSymbol(unit, lang)}`.trim();
}

function note(
  kind: 'field' | 'answer',
  typed: string,
  lang: Lang,
  unit: Unit,
  range: Range,
): string | undefined {
  const readings = quantityReadings(typed, lang, unit);
  if (!readings.ok) return undefined;
  const text = textsFor(lang, { de, en });
  const isTime = isTimeUnit(unit);
  const [first, second] = readings.value.filter(
    (reading) => !rangeIssue(convert(reading, isTime ? 'h' : unit), range),
  );
  if (!first) return undefined;
  if (second) return text(`ambiguous.${kind}`, { value: format(first, lang), other: format(second, lang) });
  // A duration field switches to the typed unit; everything else converts.
  const shown = isTime && kind === 'field' ? first : { value: convert(first, unit), unit };
  const isObvious = shown.unit === first.unit && (first === readings.value[0] || unit === '%');
  return isObvious ? undefined : text('readAs', { value: format(shown, lang) });
}

/** Returns the note for an input field. `range` is in `unit`, or in hours for a duration. */
export function fieldNote(typed: string, lang: Lang, unit: Unit, range: Range): string | undefined {
  return note('field', typed, lang, unit, range);
}

/** Returns the note for a quiz answer, which counts if any of its interpretations is right. */
export function answerNote(typed: string, lang: Lang, unit: Unit): string | undefined {
  return note('answer', typed, lang, unit, unit === '%' ? { maximum: 100 } : {});
}

/** Returns the message that asks which unit the user meant, for `KB` where `KiB` is expected or `M` in a duration. */
export function unitQuestion(lang: Lang, unit: Unit): string {
  const text = textsFor(lang, { de, en });
  const twin = decimalCounterpart(unit);
  return twin ? text('whichSize', { unit, twin }) : text('whichM');
}
