/** The time line below the servers: each order as a tick, the runs, and the stretch that the replica lacks. */
import type { Run } from '#course/models/cluster/replication-timeline.ts';
import {
  At,
  eased,
  type FrameInput,
  Label,
  linear,
  minuteClockText,
  mix,
  rounded,
  ToneSign,
  textWidth,
  WIDTHS,
} from '../authoring.ts';
import { LAPSE } from '../pulled-plug.tsx';
import { confirmedS, INTERVAL_S, ordersUntil, type Situation, timeOfDay } from './job.ts';
import { PLACES } from './layout.ts';
import { replicationTexts } from './texts.ts';

export const TIMELINE_HEIGHT = 66;
/** The baselines and edges, from the label of the stretch downwards. */
const ROWS = { band: 7, bandHeight: 18, runs: 37, times: 62 } as const;
const LEFT = { wide: 112, narrow: 58 } as const;
/** Once the present has reached this share of the line, the line scrolls. */
const SCROLLS_FROM = 0.9;
/** Seconds of playback in which the stretch shrinks after a run. */
const SNAP = 0.3;

interface RunProps {
  readonly run: Run;
  readonly situation: Situation;
  readonly xOf: (seconds: number) => number;
}

/** A dot at the snapshot, and a line as long as the transfer. A run that fails or is interrupted ends in a cross. */
function RunMark({ run, situation: { job, crashAge }, xOf }: RunProps) {
  const [start, end] = [xOf(run.startS), xOf(Math.min(run.endS, job.nowS))];
  const isOver = run.endS <= job.nowS;
  if (run.startS > job.nowS)
    return <ToneSign x={start} y={ROWS.runs} tone="unknown" opacity={1 - eased(crashAge, 0, LAPSE.closed)} />;
  if (run.failCount > 0) return <ToneSign x={start} y={ROWS.runs} tone="failed" scale={1.2} />;
  return (
    <>
      <path d={`M${start} ${ROWS.band}V${ROWS.runs}`} stroke="var(--data-sector)" />
      <path d={`M${start} ${ROWS.runs}H${end}`} stroke="var(--data-sector)" stroke-width={8} />
      {!isOver && crashAge >= 0 && <ToneSign x={end + 11} y={ROWS.runs} tone="failed" scale={1.2} />}
    </>
  );
}

export function Timeline({
  input,
  situation,
}: {
  readonly input: FrameInput;
  readonly situation: Situation;
}) {
  const { lang, layout } = input;
  const { job, speed, crashAge, spanS } = situation;
  const text = replicationTexts(lang);
  const [left, right] = [LEFT[layout], WIDTHS[layout] - 4];
  const fromS = Math.max(0, job.nowS - spanS * SCROLLS_FROM);
  const xOf = (seconds: number) => rounded(mix(left, right, linear(seconds, fromS, spanS)));
  /** Marks fade where they scroll into or out of the line. */
  const opacityAt = (seconds: number) =>
    Math.min(fromS > 0 ? linear(seconds, fromS, 30) : 1, 1 - linear(seconds, fromS + spanS - 90, 30));
  const ticksOf = (first: number, last: number) =>
    Array.from({ length: last - first + 1 }, (_, at) => `M${xOf(confirmedS(first + at))} 11v10`).join('');

  const sinceRun = (job.nowS - job.latest.endS) / speed + Math.max(0, crashAge);
  const isSnapping = job.latest.startS === job.lastSyncS;
  const stretchFrom = xOf(job.lastSyncS - (isSnapping ? INTERVAL_S * (1 - eased(sinceRun, 0, SNAP)) : 0));
  const now = xOf(job.nowS);
  const isLost = crashAge >= LAPSE.open;
  const tone = isLost ? 'failed' : 'degraded';
  const label = text(isLost ? 'timeline.lost' : 'timeline.atRisk', {
    time: minuteClockText(Math.floor(job.lostS)),
  });
  const reach = textWidth(label, true) / 2;
  const labelX = Math.max(reach, Math.min((stretchFrom + now) / 2, right - reach));

  const stepS = spanS > 5 * INTERVAL_S ? 2 * INTERVAL_S : INTERVAL_S;
  const times = Array.from(
    { length: Math.ceil(spanS / stepS) },
    (_, at) => (Math.ceil(fromS / stepS) + at) * stepS,
  );
  const band = { y: ROWS.band, height: ROWS.bandHeight };
  return (
    <At x={0} y={PLACES[layout].timelineY} tone={tone}>
      {layout === 'wide' && (
        <Label x={left - 12} y={21} anchor="end" colour="muted">
          {text('orders')}
        </Label>
      )}
      <Label x={left - 12} y={ROWS.runs + 5} anchor="end" colour="muted">
        {text('timeline.runs')}
      </Label>
      <rect {...band} x={left} width={right - left} rx={3} fill="var(--panel)" stroke="var(--line)" />
      <rect {...band} x={left} width={rounded(now - left)} fill="var(--data-sector-ground)" />
      <rect
        {...band}
        x={stretchFrom}
        width={rounded(now - stretchFrom)}
        fill="var(--ground)"
        stroke="var(--tone)"
      />
      <path d={ticksOf(ordersUntil(fromS) + 1, job.copied)} stroke="var(--data-sector)" stroke-width={2.5} />
      <path d={ticksOf(job.copied + 1, job.confirmed)} stroke="var(--tone)" stroke-width={2.5} />
      <path d={`M${now} 5v22`} stroke={crashAge < 0 ? 'var(--ink)' : 'var(--failed)'} stroke-width={2.5} />
      <Label x={labelX} y={0} colour={tone} isBold>
        {label}
      </Label>
      {job.runs
        .filter(({ startS }) => startS >= fromS)
        .map((run) => (
          <At key={run.startS} x={0} y={0} opacity={opacityAt(run.startS)}>
            <RunMark run={run} situation={situation} xOf={xOf} />
          </At>
        ))}
      {times.map((seconds) => (
        <Label key={seconds} x={xOf(seconds)} y={ROWS.times} colour="muted" opacity={opacityAt(seconds)}>
          {timeOfDay(seconds)}
        </Label>
      ))}
    </At>
  );
}
