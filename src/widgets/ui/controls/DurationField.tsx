/** A duration input: a text field (`8 h`, `52,6 min`) and a unit selector. */

import type { ComponentChildren } from 'preact';
import { type Checked, type Issue, type Range, rangeIssue, refused } from '#availability/issue.ts';
import { formatDuration, formatHours, readDuration } from '#availability/notation/duration.ts';
import { exact, formatNumber } from '#availability/notation/format-number.ts';
import { type Duration, hoursOf, type TimeUnit } from '#availability/notation/time-unit.ts';
import { separators } from '#i18n/language.ts';
import { useLang } from '../frame/lang.ts';
import { fieldNote } from './reading-note.ts';
import { SelectInput } from './Select.tsx';
import { TextField } from './TextField.tsx';
import { sharedTexts } from './texts.ts';
import { type DraftOptions, useDraft } from './useDraft.ts';

export interface AlternativeNotation {
  readonly read: (typed: string) => Checked<Duration> | undefined;
  readonly explain: (typed: string) => string | undefined;
}

interface Props {
  readonly id: string;
  readonly label: string;
  readonly value: Duration;
  /** Limits in hours. */
  readonly range: Range;
  readonly units: readonly TimeUnit[];
  readonly onChange: (value: Duration) => void;
  readonly restore?: DraftOptions<Duration, Issue>['restore'];
  /** Extra content shown after the unit selector. */
  readonly children?: ComponentChildren;
  readonly issue?: Issue | undefined;
  readonly hint?: string | undefined;
  /** The error message for a percentage, if another field takes it. */
  readonly percentAdvice?: string;
  /** Reads and explains a further notation. Both return undefined for text that is not in it. */
  readonly alternative?: AlternativeNotation | undefined;
  /** Rejects a value that is within the limits but contradicts another field. */
  readonly check?: (value: Duration) => Issue | undefined;
  /** The value is a result that may lie outside the limits. */
  readonly isCalculated?: boolean | undefined;
}

export function DurationField(props: Props) {
  const lang = useLang();
  const { id, label, value, range, units, onChange } = props;
  const text = sharedTexts(lang);
  const read = (typed: string): Checked<Duration> => {
    const result = props.alternative?.read(typed) ?? readDuration(typed, lang, value.unit, range);
    const issue = result.ok && props.check?.(result.value);
    return issue ? refused(issue) : result;
  };
  const draft = useDraft<Duration>({
    value,
    identify: ({ value: number, unit }) => `${number}${unit}`,
    format: ({ value: number }) => formatNumber(number, lang, exact),
    read,
    isCalculated: props.isCalculated,
    explain: (typed) => props.alternative?.explain(typed) ?? fieldNote(typed, lang, value.unit, range),
    onChange,
    restore: props.restore,
  });
  const formattedValue = formatDuration(value, lang);
  return (
    <TextField
      id={id}
      label={label}
      draft={draft}
      notation={{
        limit: (hours) => formatHours(hours, lang),
        example: `2${separators[lang].decimal}5 h`,
        percentAdvice: props.percentAdvice,
      }}
      lastValidText={formattedValue}
      issue={props.issue}
      hint={props.hint}
    >
      <SelectInput
        class="input field-unit"
        aria-label={text('unitOf', { label })}
        value={value.unit}
        options={[...new Set([...units, value.unit])].map((unit) => ({
          value: unit,
          label: text(`unit.${unit}`),
        }))}
        onChange={(unit) => {
          const next = { value: value.value, unit };
          // An out-of-range result is rejected as if it had been typed.
          if (rangeIssue(hoursOf(next), range) ?? props.check?.(next))
            return draft.type(formatDuration(next, lang));
          draft.keepFor(next);
          onChange(next);
        }}
      />
      {props.children}
    </TextField>
  );
}
