/** The figures that show outages on a time line: a single one, and those of twelve years. */
import { downtimeIn } from '../../../../availability/downtime.ts';
import { formatHours, spellDuration } from '../../../../availability/notation/duration.ts';
import { hoursOf } from '../../../../availability/notation/time-unit.ts';
import { availabilityFromRepair } from '../../../../availability/repair.ts';
import { durationText } from '../../../../i18n/duration.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Status } from '../../../../widgets/ui/drawings/StatusIcon.tsx';
import { type FigureState, SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps } from '../view.ts';
import { FAILOVER_HOURS, MTBF_YEARS, REPAIR_HOURS } from './example.ts';
import { availabilityFigureTexts } from './texts.ts';
import './outages.css';

const SPAN_YEARS = 12;
const OFFERS = [
  { name: 'today', mtbfYears: MTBF_YEARS, mttrHours: REPAIR_HOURS },
  { name: 'hardware', mtbfYears: MTBF_YEARS * 2, mttrHours: REPAIR_HOURS },
  { name: 'repair', mtbfYears: MTBF_YEARS, mttrHours: REPAIR_HOURS / 2 },
  { name: 'restart', mtbfYears: MTBF_YEARS, mttrHours: FAILOVER_HOURS },
] as const;
type Offer = (typeof OFFERS)[number];

const yearsText = (value: number, lang: Lang) => spellDuration({ value, unit: 'a' }, lang);

export function Outage({ lang }: ViewProps) {
  const text = availabilityFigureTexts(lang);
  const [mtbf, mttr] = [yearsText(MTBF_YEARS, lang), formatHours(REPAIR_HOURS, lang)];
  const picture = (
    <div class="outage" aria-hidden="true">
      <span class="outage-event">{text('outage.fails')}</span>
      <span class="outage-event">{text('outage.repaired')}</span>
      <Status tone="healthy">{text('up')}</Status>
      <Status tone="failed">{text('down')}</Status>
      <Status tone="healthy">{text('up')}</Status>
      <span class="outage-measure">
        MTBF <b>{mtbf}</b>
      </span>
      <span class="outage-measure">
        MTTR <b>{mttr}</b>
      </span>
    </div>
  );
  const states = [{ picture, caption: text('outage.caption', { mtbf, mttr }) }];
  return <SmallFigure id="availability-outage" title={text('outage.title')} states={states} />;
}

/** The average downtime per year: whole minutes from an hour on, and whole seconds below that. */
function yearlyDowntimeText({ mtbfYears, mttrHours }: Offer): string {
  const mtbfHours = hoursOf({ value: mtbfYears, unit: 'a' });
  const { unavailability } = availabilityFromRepair({ convention: 'uptime', mtbfHours, mttrHours });
  const minutes = downtimeIn('year', unavailability).downtimeHours * 60;
  return durationText((minutes < 60 ? minutes : Math.round(minutes)) * 60);
}

function offerState(offer: Offer, lang: Lang): FigureState {
  const text = availabilityFigureTexts(lang);
  const { name, mtbfYears, mttrHours } = offer;
  const downtime = yearlyDowntimeText(offer);
  const [mtbf, mttr] = [yearsText(mtbfYears, lang), formatHours(mttrHours, lang)];
  const span = yearsText(SPAN_YEARS, lang);
  // The outages are shifted, so that the last one is not on the edge of the time line.
  const outageYears = Array.from(
    { length: SPAN_YEARS / mtbfYears },
    (_, at) => (at + 1) * mtbfYears - MTBF_YEARS / 2,
  );
  return {
    label: text(`${name}.label`),
    picture: (
      <div class="offer" aria-hidden="true">
        <div class="offer-years" style={{ '--years': SPAN_YEARS, '--length': mttrHours / REPAIR_HOURS }}>
          {outageYears.map((year) => (
            <span key={year} class="offer-outage" style={{ '--year': year }}>
              <Status tone="failed">{mttr}</Status>
            </span>
          ))}
        </div>
        <p class="offer-axis">
          <span>0</span> <span>{span}</span>
        </p>
        <p class="offer-times">
          <span data-changed={mtbfYears !== MTBF_YEARS}>
            MTBF <b>{mtbf}</b>
          </span>
          <span data-changed={mttrHours !== REPAIR_HOURS}>
            MTTR <b>{mttr}</b>
          </span>
        </p>
        <p class="offer-downtime">
          <b>{downtime}</b> {text('offers.average')}
        </p>
      </div>
    ),
    result: text('offers.result', { downtime }),
    caption: text(`${name}.caption`, { mtbf, mttr }),
  };
}

export function Offers({ lang }: ViewProps) {
  const states = OFFERS.map((offer) => offerState(offer, lang));
  return (
    <SmallFigure
      id="availability-offers"
      title={availabilityFigureTexts(lang)('offers.title')}
      states={states}
    />
  );
}
