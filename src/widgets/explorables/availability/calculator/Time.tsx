/** The field for the MTBF or the MTTR, with a button for its suggested improvement ("offer"). */
import type { JSX } from 'preact';
import { type Issue, rangeIssue } from '#availability/issue.ts';
import { hoursOf, timeUnits } from '#availability/notation/time-unit.ts';
import { timeRange } from '#course/models/calculator.ts';
import { shownTime } from '#course/models/calculator-values.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { DurationField } from '../../../ui/controls/DurationField.tsx';
import { Cell } from './Cell.tsx';
import { OFFERS, type Offer, toggleOffer } from './comparison.ts';
import { entryIssue } from './entry.ts';
import type { PartProps } from './props.ts';
import { timeBefore } from './sentences.ts';
import { calculatorTexts } from './texts.ts';
import { useEdit } from './useEdit.ts';

interface Props extends PartProps {
  readonly time: Offer;
  readonly issue?: Issue | undefined;
}

export function Time({ lang, linked, compared, isTool, time, issue }: Props): JSX.Element {
  const text = calculatorTexts(lang);
  const { settings } = linked;
  const shown = shownTime(time, settings);
  const { enter, restore, listeners } = useEdit(linked);
  const offered = toggleOffer(settings, time);
  const offer = (
    <Button
      class="calc-offer"
      aria-pressed={settings.offer === time}
      disabled={OFFERS.some((each) => rangeIssue(hoursOf(offered[each]), timeRange))}
      onClick={() => linked.change(offered)}
    >
      {text(`offer.${time}`)}
    </Button>
  );
  return (
    <Cell
      lang={lang}
      linked={linked}
      name={time}
      quantity={time}
      before={isTool ? undefined : timeBefore(lang, time, compared)}
      action={offer}
      listeners={listeners}
    >
      <DurationField
        lang={lang}
        id={`${linked.id}-${time}`}
        label={text(time === 'mtbf' ? `mtbf.${settings.convention}` : 'mttr')}
        value={shown}
        range={timeRange}
        units={timeUnits}
        check={(value) => entryIssue(settings, { of: time, value })}
        onChange={(value) => enter({ of: time, value })}
        restore={restore}
        issue={issue}
        percentAdvice={text('percent')}
        isCalculated
      />
    </Cell>
  );
}
