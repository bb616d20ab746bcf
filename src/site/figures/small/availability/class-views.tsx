/** The figures on the talk's availability classes: the downtime that each allows, and how much an outage uses. */
import { type SlideClass, slideClasses, slideClassOf } from '../../../../availability/classes.ts';
import { unavailabilityFromDowntime } from '../../../../availability/downtime.ts';
import { formatHours } from '../../../../availability/notation/duration.ts';
import { formatPercent, formatPercentExactly } from '../../../../availability/notation/percent.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { sharedTexts } from '../../../../widgets/ui/controls/texts.ts';
import { Status } from '../../../../widgets/ui/drawings/StatusIcon.tsx';
import { type FigureState, SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps } from '../view.ts';
import { FAILOVER_HOURS, REPAIR_HOURS } from './example.ts';
import { availabilityFigureTexts } from './texts.ts';
import '../legend.css';
import './classes.css';

const ALLOWED_HOURS = slideClasses.map((row) => row.computedHoursPerYear);
const HOUR_CELLS = Math.ceil(Math.max(...ALLOWED_HOURS));
/** A bar is drawn to scale up to this multiple of the allowance, and ends in an arrow beyond it. */
const LONGEST_BAR = 1.6;
const BAD_YEARS = [
  { name: 'repair', hours: REPAIR_HOURS },
  { name: 'failover', hours: FAILOVER_HOURS },
  { name: 'failovers', hours: 2 * FAILOVER_HOURS },
] as const;

function ninesState(row: SlideClass, lang: Lang): FigureState {
  const text = availabilityFigureTexts(lang);
  const hours = row.computedHoursPerYear;
  const [availability, downtime] = [formatPercentExactly(row.availability, lang), formatHours(hours, lang)];
  return {
    label: availability,
    picture: (
      <div class="allowance">
        <p class="allowance-text">
          <strong>{sharedTexts(lang)(`class.${row.id}`)}</strong> <b>{downtime}</b> {text('nines.allowed')}
        </p>
        <div aria-hidden="true">
          <div class="allowance-hours">
            {Array.from({ length: HOUR_CELLS }, (_, hour) => (
              <i
                key={hour}
                class="allowance-hour"
                style={{ '--share': Math.min(1, Math.max(0, hours - hour)) }}
              />
            ))}
          </div>
          <div class="small-figure-legend">
            <span>
              <i class="allowance-hour" /> {text('nines.cell')}
            </span>
          </div>
        </div>
      </div>
    ),
    result: text('nines.result', { availability, downtime }),
    caption: text(`nines.${row.id}`),
  };
}

export function Nines({ lang }: ViewProps) {
  const states = slideClasses.map((row) => ninesState(row, lang));
  return (
    <SmallFigure
      id="availability-nines"
      title={availabilityFigureTexts(lang)('nines.title')}
      states={states}
    />
  );
}

interface RowProps {
  readonly lang: Lang;
  readonly row: SlideClass;
  readonly hours: number;
}

function BudgetRow({ lang, row, hours }: RowProps) {
  const text = availabilityFigureTexts(lang);
  const share = hours / row.computedHoursPerYear;
  const isMet = share <= 1;
  const amounts = { used: formatHours(hours, lang), allowed: formatHours(row.computedHoursPerYear, lang) };
  return (
    <div class="budget-row" data-tone={isMet ? 'healthy' : 'failed'}>
      <b>{formatPercentExactly(row.availability, lang)}</b>{' '}
      <span class="budget-frame">
        <i style={{ '--share': Math.min(share, LONGEST_BAR) }} data-cut={share > LONGEST_BAR} />
      </span>
      <span class="budget-used">{text('budget.used', amounts)}</span>{' '}
      <Status>{text(isMet ? 'budget.met' : 'budget.missed')}</Status>
    </div>
  );
}

function budgetState({ name, hours }: (typeof BAD_YEARS)[number], lang: Lang): FigureState {
  const text = availabilityFigureTexts(lang);
  const best = slideClassOf(unavailabilityFromDowntime(hours, 'year'));
  if (!best) throw new Error(`A year with ${hours} h of downtime meets no availability class.`);
  return {
    label: text(`budget.${name}.label`),
    picture: (
      <div class="budget-rows" style={{ '--longest': LONGEST_BAR }}>
        {slideClasses.map((row) => (
          <BudgetRow key={row.id} lang={lang} row={row} hours={hours} />
        ))}
      </div>
    ),
    result: text(best === slideClasses.at(-1) ? 'budget.resultAll' : 'budget.result', {
      availability: formatPercentExactly(best.availability, lang),
    }),
    caption: text(`budget.${name}.caption`, {
      used: formatHours(hours, lang),
      share: formatPercent(hours / Math.min(...ALLOWED_HOURS), lang, 0),
    }),
  };
}

export function Budget({ lang }: ViewProps) {
  const states = BAD_YEARS.map((year) => budgetState(year, lang));
  return (
    <SmallFigure
      id="availability-budget"
      title={availabilityFigureTexts(lang)('budget.title')}
      states={states}
    />
  );
}
