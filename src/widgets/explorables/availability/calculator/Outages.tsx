/** Draws the availability calculator's result as grids of hours: one for a single outage, one for a year's downtime. */
import type { JSX } from 'preact';
import { formatHours } from '#availability/notation/duration.ts';
import { hoursOf } from '#availability/notation/time-unit.ts';
import { shownTime } from '#course/models/calculator/values.ts';
import { Customers, Picture, Shop, SQUARES_WIDTH, Squares, useLang } from '../../../authoring.ts';
import type { ResultProps } from './props.ts';
import { calculatorTexts } from './texts.ts';

/** A square is one hour, unless a downtime exceeds this many hours. */
const SQUARES = 48;
const COLUMNS = 24;

export function Outages({ linked: { settings }, view }: ResultProps): JSX.Element {
  const lang = useLang();
  const text = calculatorTexts(lang);
  const hours = { one: hoursOf(shownTime('mttr', settings)), year: view.annualHours };
  const squareHours = Math.ceil(Math.max(hours.one, hours.year) / SQUARES);
  return (
    <figure class="calc-outages">
      <Picture width={88} height={112}>
        <Customers x={44} y={18} areTurnedAway />
        <Shop x={44} y={40} open={0} tone="failed" />
      </Picture>
      {(['one', 'year'] as const).map((kind) => (
        <div key={kind}>
          {text(`outages.${kind}`)} <b>{formatHours(hours[kind], lang)}</b>
          <Picture width={SQUARES_WIDTH} height={(SQUARES_WIDTH * SQUARES) / COLUMNS ** 2}>
            <Squares count={SQUARES} down={hours[kind] / squareHours} columns={COLUMNS} />
          </Picture>
        </div>
      ))}
      <figcaption class="widget-note">
        {text('outages.key', { time: formatHours(squareHours, lang) })}
      </figcaption>
    </figure>
  );
}
