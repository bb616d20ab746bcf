/**
 * The failover explorer's time chart: one lane per node and, between them, the watchdog and lock timers, which start
 * at their last renewal by the failed node's Local Resource Manager (LRM).
 */
import { useRef } from 'preact/hooks';
import {
  Chart,
  Cursor,
  fittingLabel,
  Lane,
  NO_SCALE,
  type Plot,
  type Span,
  secondsText,
} from '../../../authoring.ts';
import type { FailoverTimeline, Phase } from './model.ts';
import { RANGES, type Settings, type Setup } from './settings.ts';
import type { FailoverTexts } from './texts.ts';

/** The y coordinate of the top of each row. */
const Y = { handles: 10, failed: 24, timers: 53, survivor: 100, result: 134 } as const;
const LANE_HEIGHT = 24;
const TIMER_HEIGHT = 19;
const HEIGHT = 204;
/** A pointer press within this many seconds after the failure drags the failure's marker instead of the time cursor. */
const GRAB_S = 12;
const AXIS_S = RANGES.loss.max + RANGES.at.max;
const TICK_S = 60;

interface Props {
  readonly text: FailoverTexts;
  readonly setup: Setup;
  readonly story: FailoverTimeline;
  readonly settings: Settings;
  /** The failure has not happened yet. */
  readonly isHealthy: boolean;
  readonly change: (changes: Partial<Settings>) => void;
}

/**
 * Draws a bracket below the lanes. It marks the downtime, or else the safety margin or overlap between the failed
 * node's reset and the guest's start on the other node.
 */
function ResultBracket({ text, setup, story, plot }: Props & { readonly plot: Plot }) {
  const { resetS, startedS, answeredS, marginS } = story;
  const fencing = marginS < 0 ? 'overlap' : 'margin';
  const kind = setup.topic === 'mttr' ? 'downtime' : fencing;
  const [from, to] =
    kind === 'downtime' ? [0, answeredS] : [Math.min(resetS, startedS), Math.max(resetS, startedS)];
  const [left, right] = [plot.x(from), plot.x(to)];
  const label = text(`result.${kind}`, { seconds: to - from });
  const isCentred = fittingLabel([label], 2 * Math.min((left + right) / 2, plot.right - (left + right) / 2));
  return (
    <g data-tone={kind === 'margin' ? 'healthy' : 'failed'}>
      {kind === 'overlap' && (
        <rect
          class="fx-band"
          x={left}
          y={Y.failed + LANE_HEIGHT}
          width={right - left}
          height={Y.survivor - Y.failed - LANE_HEIGHT}
        />
      )}
      <path class="fx-bracket" d={`M${left} ${Y.result - 6}v6H${right}v-6`} />
      <text
        class="lane-strong lane-halo"
        x={isCentred ? (left + right) / 2 : plot.left}
        y={Y.result + 17}
        text-anchor={isCentred ? 'middle' : 'start'}
      >
        {label}
      </text>
    </g>
  );
}

/** A dot for each time that PMX1 renews its watchdog and lock, until `untilS`. */
function Renewals({
  setup,
  settings,
  plot,
  untilS,
}: Props & { readonly plot: Plot; readonly untilS: number }) {
  const { roundS } = setup.timeouts;
  const count = Math.floor((settings.loss + untilS) / roundS) + 1;
  return (
    <g class="lane-solid" data-tone="healthy">
      {Array.from({ length: count }, (_, round) => (
        <circle key={round} cx={plot.x(round * roundS - settings.loss)} cy={Y.failed + 12} r={3} />
      ))}
    </g>
  );
}

function HealthyMarks(props: Props & { readonly plot: Plot }) {
  const { text, plot } = props;
  const always = { from: -AXIS_S, to: AXIS_S };
  return (
    <>
      <Lane plot={plot} name="PMX1" y={Y.failed} spans={[{ ...always, tone: 'healthy' }]} />
      <Renewals {...props} untilS={RANGES.at.max} />
      <text x={plot.left} y={Y.timers + 14}>
        {text('renewals')}
      </text>
      <Lane
        plot={plot}
        name="PMX2"
        y={Y.survivor}
        spans={[{ ...always, tone: 'unknown', labels: [text('status.ready')] }]}
      />
    </>
  );
}

function Marks(props: Props & { readonly plot: Plot }) {
  const { text, setup, story, settings, plot } = props;
  const spansOf = (phases: readonly Phase[]) =>
    phases.map((phase) => ({ ...phase, labels: [text(`bar.${phase.name}`), text(`short.${phase.name}`)] }));
  const timer = (key: 'watchdog' | 'lock', tone: Span['tone']): Span => {
    const length = secondsText(settings[key]);
    return {
      from: -story.lockAgeS,
      to: settings[key] - story.lockAgeS,
      tone,
      labels: [`${text(`bar.${key}`)} ${length}`, length],
    };
  };
  const timers =
    setup.topic === 'fencing'
      ? [timer('watchdog', 'fenced'), timer('lock', 'degraded')]
      : [timer('lock', 'degraded')];
  const firstTimerY = Y.timers + ((2 - timers.length) * TIMER_HEIGHT) / 2;
  return (
    <>
      <ResultBracket {...props} />
      <Cursor x={plot.x(0)} top={Y.handles} bottom={Y.result - 6} tone="failed" />
      <Cursor x={plot.x(settings.at)} top={Y.handles} bottom={Y.result - 6} />
      <Lane
        plot={plot}
        name="PMX1"
        y={Y.failed}
        spans={spansOf(story.failed).map((span) => (span.to > 0 ? span : { ...span, labels: [] }))}
      />
      <Renewals {...props} untilS={0} />
      {timers.map((span, row) => (
        <Lane
          key={span.tone}
          plot={plot}
          y={firstTimerY + row * (TIMER_HEIGHT + 3)}
          height={TIMER_HEIGHT}
          spans={[span]}
        />
      ))}
      <Lane plot={plot} name="PMX2" y={Y.survivor} spans={spansOf(story.survivor)} />
    </>
  );
}

export function Lanes(props: Props) {
  const { text, story, settings, isHealthy, change } = props;
  const { loss } = settings;
  /** The handle being dragged, fixed when the drag begins: the failure time (`loss`) or the time cursor (`at`). */
  const dragged = useRef<'loss' | 'at'>();
  const pick = (seconds: number) => {
    dragged.current ??= seconds < Math.min(settings.at / 2, GRAB_S) ? 'loss' : 'at';
    const key = dragged.current;
    const value = Math.round(key === 'loss' ? loss + seconds : seconds);
    change({ [key]: Math.min(RANGES[key].max, Math.max(0, value)) });
  };
  const describe = (phases: readonly Phase[]) =>
    phases
      .filter(({ from }) => from >= 0)
      .map(({ name, from }) => `${secondsText(from)} ${text(`bar.${name}`)}`)
      .join(', ');
  return (
    <div
      onPointerDownCapture={() => {
        dragged.current = undefined;
      }}
    >
      <Chart
        description={
          isHealthy
            ? text('say.healthy')
            : `PMX1: ${describe(story.failed)}. PMX2: ${describe(story.survivor)}.`
        }
        x={{
          domain: [-loss, AXIS_S - loss],
          ticks: [0, 1, 2, 3, 4].map((n) => n * TICK_S),
          label: text(isHealthy ? 'axis.healthy' : 'axis'),
          format: String,
        }}
        height={HEIGHT}
        y={NO_SCALE}
        onPick={pick}
      >
        {(plot) => (isHealthy ? <HealthyMarks {...props} plot={plot} /> : <Marks {...props} plot={plot} />)}
      </Chart>
    </div>
  );
}
