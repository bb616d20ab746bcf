/** The two timers of fencing on one time axis: the watchdog of the node that is cut off, and its lock. */
import { secondsText } from '../../../../i18n/duration.ts';
import { StatusIcon, type Tone } from '../../../../widgets/ui/drawings/StatusIcon.tsx';
import { LOCK_SECONDS, WATCHDOG_SECONDS } from '../../worked/failover-plan.ts';
import { SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps } from '../view.ts';
import { failoverTexts } from './texts.ts';
import './timers.css';

/** How far the axis continues after the lock has expired. */
const TAIL_SECONDS = 45;
const MARGIN_SECONDS = LOCK_SECONDS - WATCHDOG_SECONDS;

function Span({
  area,
  tone,
  children,
}: {
  readonly area: string;
  readonly tone: Tone;
  readonly children: string;
}) {
  return (
    <span class="timers-span" style={{ gridArea: area }} data-tone={tone}>
      <span>
        <StatusIcon /> {children}
      </span>
    </span>
  );
}

export function Timers({ lang }: ViewProps) {
  const text = failoverTexts(lang);
  const values = {
    watchdog: secondsText(WATCHDOG_SECONDS),
    lock: secondsText(LOCK_SECONDS),
    margin: secondsText(MARGIN_SECONDS),
  };
  const marks = [
    [secondsText(0), text('timers.cut')],
    [values.watchdog, text('timers.reset')],
    [values.lock, text('timers.expiry')],
  ];
  const columns = [WATCHDOG_SECONDS, MARGIN_SECONDS, TAIL_SECONDS].map(
    (seconds) => `minmax(0, ${seconds}fr)`,
  );
  const picture = (
    <div class="timers" style={{ gridTemplateColumns: columns.join(' ') }} aria-hidden="true">
      <span class="timers-gap" />
      {marks.map(([time, event], at) => (
        <span key={time} class="timers-mark" style={{ gridColumn: at + 1 }}>
          <b>{time}</b> {event}
        </span>
      ))}
      <b class="timers-lane" style={{ gridRow: 2 }}>
        PMX1
      </b>
      <Span area="3 / 1" tone="healthy">
        {text('timers.running')}
      </Span>
      <Span area="3 / 2 / auto / 4" tone="fenced">
        {text('timers.stopped')}
      </Span>
      <b class="timers-lane" style={{ gridRow: 4 }}>
        PMX2
      </b>
      <Span area="5 / 1 / auto / 3" tone="blocked">
        {text('timers.waiting')}
      </Span>
      <Span area="5 / 3" tone="healthy">
        {text('timers.allowed')}
      </Span>
      <b class="timers-margin">{text('timers.margin', values)}</b>
    </div>
  );
  const state = { picture, result: text('timers.result'), caption: text('timers', values) };
  return <SmallFigure id="failover-timers" title={text('timers.title')} states={[state]} />;
}
