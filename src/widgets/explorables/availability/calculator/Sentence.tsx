/** Renders the availability calculator's MTBF and MTTR inputs as the gaps of a sentence. */
import type { JSX } from 'preact';
import { timeUnits } from '#availability/notation/time-unit.ts';
import { type CalculatorView, timeRange } from '#course/models/calculator/model.ts';
import { shownTime } from '#course/models/calculator/values.ts';
import { DurationField, useLang } from '../../../authoring.ts';
import type { Offer } from './comparison.ts';
import { entryIssue } from './entry.ts';
import { rateNotation } from './FailureRate.tsx';
import type { PartProps } from './props.ts';
import { calculatorTexts } from './texts.ts';
import { useEdit } from './useEdit.ts';

interface Props extends PartProps {
  readonly view: CalculatorView;
}

export function Sentence(props: Props): JSX.Element {
  return (
    <div class="field-sentence calc-sentence">
      <Time {...props} time="mtbf" />
      <Time {...props} time="mttr" />
    </div>
  );
}

function Time({ linked, view, time }: Props & { readonly time: Offer }): JSX.Element {
  const lang = useLang();
  const text = calculatorTexts(lang);
  const { settings } = linked;
  const { enter, restore, listeners } = useEdit(linked);
  const isMtbf = time === 'mtbf';
  return (
    <div data-calculated={settings.sought === time} {...listeners}>
      <span>{text(`sentence.${time}`)}</span>
      <DurationField
        id={`${linked.id}-${time}`}
        label={text(isMtbf ? `mtbf.${settings.convention}` : 'mttr')}
        value={shownTime(time, settings)}
        range={timeRange}
        units={timeUnits}
        alternative={isMtbf ? rateNotation(lang) : undefined}
        check={(value) => entryIssue(settings, { of: time, value })}
        onChange={(value) => enter({ of: time, value })}
        restore={restore}
        issue={isMtbf || view.kind === 'result' ? undefined : view.issues[0]?.issue}
        percentAdvice={text(isMtbf ? 'rate.refused' : 'percent')}
        isCalculated
      >
        <small>
          ({time.toUpperCase()}) {settings.sought === time && <b>{text('calculated')}</b>}
        </small>
      </DurationField>
    </div>
  );
}
