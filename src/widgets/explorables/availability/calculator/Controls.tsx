/** The calculator's input fields for the two values from which the result is computed. */
import type { JSX } from 'preact';
import { yearHours } from '../../../../availability/downtime.ts';
import { type FieldIssue, rangeIssue } from '../../../../availability/issue.ts';
import { hoursOf, timeUnits } from '../../../../availability/notation/time-unit.ts';
import { goalRange, timeRange } from '../../../../course/models/calculator.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { DurationField } from '../../../ui/controls/DurationField.tsx';
import { stopsBetween } from '../../../ui/controls/duration-stops.ts';
import { PercentField } from '../../../ui/controls/PercentField.tsx';
import type { LinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { type CalculatorState, type Offer, toggleOffer } from './comparison.ts';
import { calculatorTexts } from './texts.ts';
import { useEdit } from './useEdit.ts';

const STOPS = { mtbf: stopsBetween(1, 100 * yearHours.common), mttr: stopsBetween(0, 30 * 24) };

interface Props {
  readonly lang: Lang;
  readonly linked: LinkedSettings<CalculatorState>;
  readonly issues: readonly FieldIssue[];
}

export function Controls(props: Props): JSX.Element {
  const { sought } = props.linked.settings;
  return (
    <div class="calc-controls">
      {sought === 'mtbf' ? (
        <TargetAvailabilityField {...props} />
      ) : (
        <Time key="mtbf" {...props} time="mtbf" />
      )}
      {sought === 'mttr' ? (
        <TargetAvailabilityField {...props} />
      ) : (
        <Time key="mttr" {...props} time="mttr" />
      )}
    </div>
  );
}

/**
 * The input for the MTBF or the MTTR, with a button for its suggested improvement ("offer"): double the MTBF or halve
 * the MTTR.
 */
function Time({ lang, linked, issues, time }: Props & { readonly time: Offer }): JSX.Element {
  const text = calculatorTexts(lang);
  const { settings } = linked;
  const { update, listeners } = useEdit(linked);
  const offered = toggleOffer(settings, time);
  return (
    <div {...listeners}>
      <DurationField
        {...linked.field(time)}
        onChange={(value) => update({ [time]: value })}
        lang={lang}
        label={text(time === 'mtbf' ? `mtbf.${settings.convention}` : 'mttr')}
        range={timeRange}
        units={timeUnits}
        stops={STOPS[time]}
        issue={issues.find(({ field }) => field === `${time}Hours`)?.issue}
      >
        {settings.sought === 'availability' && (
          <Button
            class="calc-offer"
            aria-pressed={settings.offer === time}
            disabled={rangeIssue(hoursOf(offered[time]), timeRange) !== undefined}
            onClick={() => linked.change(offered)}
          >
            {text(`offer.${time}`)}
          </Button>
        )}
      </DurationField>
    </div>
  );
}

function TargetAvailabilityField({ lang, linked }: Props): JSX.Element {
  const text = calculatorTexts(lang);
  const { update, listeners } = useEdit(linked);
  return (
    <div {...listeners}>
      <PercentField
        {...linked.field('goal')}
        onChange={(goal) => update({ goal })}
        lang={lang}
        label={text('goal')}
        range={goalRange}
        hint={text('goalHint')}
        readsShares
      />
    </div>
  );
}
