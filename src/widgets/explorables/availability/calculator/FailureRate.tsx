/** Lets the availability calculator accept an annual failure rate (AFR) as the MTBF, and show the odds of a failure. */
import type { JSX } from 'preact';
import { failureChance, isRateText, mtbfHoursOf, readFailureRate } from '#availability/failure-rate.ts';
import { accepted, rangeIssue, refused } from '#availability/issue.ts';
import { formatDuration, spellDuration } from '#availability/notation/duration.ts';
import { formatNumber, significant } from '#availability/notation/format-number.ts';
import { hoursOf, timeUnits } from '#availability/notation/time-unit.ts';
import { MAX_DEVICES, timeRange } from '#course/models/calculator/model.ts';
import { shownTime } from '#course/models/calculator/values.ts';
import {
  type AlternativeNotation,
  announced,
  Disclosure,
  DurationField,
  type Lang,
  narrowNoBreakSpace,
  useLang,
  WholeNumberField,
} from '../../../authoring.ts';
import type { PartProps } from './props.ts';
import { calculatorTexts } from './texts.ts';
import { useOpenedByLink } from './useOpenedByLink.ts';

/** A probability is never rounded up to certainty. */
function chanceText(chance: number, lang: Lang, digits: number): string {
  const percent = formatNumber(chance * 100, lang, significant(digits));
  return `${percent === '100' ? `>${narrowNoBreakSpace}99` : percent}${narrowNoBreakSpace}%`;
}

export function rateNotation(lang: Lang): AlternativeNotation {
  return {
    read: (typed) => {
      const rate = readFailureRate(typed, lang);
      if (!rate) return isRateText(typed) ? refused({ code: 'unknown-unit', unit: '%' }) : undefined;
      const issue = rangeIssue(mtbfHoursOf(rate), timeRange);
      return issue ? refused(issue) : accepted({ value: mtbfHoursOf(rate), unit: 'h' });
    },
    explain: (typed) => {
      const rate = readFailureRate(typed, lang);
      if (!rate) return undefined;
      const mtbf = formatDuration({ value: mtbfHoursOf(rate), unit: 'h' }, lang, significant(3));
      return calculatorTexts(lang)('rate.read', { rate: chanceText(rate, lang, 4), mtbf });
    },
  };
}

export function FailureRate({ linked }: PartProps): JSX.Element {
  const lang = useLang();
  const text = calculatorTexts(lang);
  const { settings, field } = linked;
  const { devices = 1, period = { value: 1, unit: 'a' } } = settings;
  const mtbfHours = hoursOf(shownTime('mtbf', settings));
  const isOpen = useOpenedByLink(linked, settings.devices ?? settings.period);
  return (
    <Disclosure title={text('rate')} note={chanceText(failureChance(mtbfHours), lang, 3)} isOpen={isOpen}>
      <p class="widget-note">{text('rate.help')}</p>
      <div class="calc-fields">
        <WholeNumberField
          {...field('devices')}
          label={text('rate.devices')}
          value={devices}
          minimum={1}
          maximum={MAX_DEVICES}
        />
        <DurationField
          {...field('period')}
          label={text('rate.period')}
          value={period}
          range={timeRange}
          units={timeUnits}
        />
      </div>
      <p {...announced}>
        {text.plural('rate.chance', devices, { period: spellDuration(period, lang) })}{' '}
        <b>{chanceText(failureChance(mtbfHours, hoursOf(period), devices), lang, 2)}</b>
      </p>
    </Disclosure>
  );
}
