/**
 * The replication chart's SVG content: the data on each node, the replication runs between them, and the age of the
 * replica below.
 */
import type { Run } from '#course/models/cluster/replication-timeline.ts';
import { Cursor, durationText, Lane, type Plot } from '../../../authoring.ts';
import type { ReplicationHour } from './model.ts';
import type { Settings } from './settings.ts';
import type { ReplicationTexts } from './texts.ts';

/** The y coordinate of the top of each row. */
const Y = { handle: 10, source: 24, runs: 52, target: 94, title: 146, age: 158 } as const;
const LANE_HEIGHT = 28;

interface Props {
  readonly text: ReplicationTexts;
  readonly hour: ReplicationHour;
  readonly settings: Settings;
  /** The crash has not happened yet. */
  readonly isHealthy: boolean;
  readonly plot: Plot;
}

/** Draws a replication run as an arrow from PMX1 to PMX2. A failed or interrupted run ends in a cross. */
function RunArrow({
  run,
  plot,
  crashS,
}: {
  readonly run: Run;
  readonly plot: Plot;
  readonly crashS: number;
}) {
  const { startS, endS, failCount } = run;
  const isInterrupted = startS < crashS && crashS < endS && failCount === 0;
  const hasFailed = failCount > 0 || isInterrupted;
  const share = isInterrupted ? Math.max(0.3, (crashS - startS) / (endS - startS)) : 0.5;
  const [dx, length] = [
    Math.min(plot.right, plot.x(isInterrupted ? crashS : endS)) - plot.x(startS),
    Y.target - Y.runs - 1,
  ];
  const dy = hasFailed ? length * share : length;
  const angle = (-Math.atan2(dx, dy) * 180) / Math.PI;
  return (
    <g
      class="rx-run"
      data-tone={hasFailed ? 'failed' : 'healthy'}
      data-later={startS >= crashS}
      transform={`translate(${plot.x(startS)} ${Y.runs})`}
    >
      <line x2={dx} y2={dy} />
      <path
        d={hasFailed ? 'M-5-5 5 5M5-5-5 5' : 'M-3-6 0 0 3-6'}
        transform={`translate(${dx} ${dy}) rotate(${hasFailed ? 0 : angle})`}
      />
    </g>
  );
}

function Age({ text, hour, settings, isHealthy, plot }: Props) {
  const { points, worstS } = hour.age;
  const intervalS = settings.interval * 60;
  const topS = Math.max(worstS, hour.lostS, 2 * intervalS, 600);
  const y = (ageS: number) => plot.bottom - (ageS / topS) * (plot.bottom - Y.age);
  // Until the first run finishes, the replica still dates from the previous hour.
  const firstS = points[0]?.[0] ?? 0;
  const line = [[0, intervalS] as const, [firstS, intervalS + firstS] as const, ...points]
    .map(([atS, ageS]) => `L${plot.x(atS).toFixed(1)} ${y(ageS).toFixed(1)}`)
    .join('');
  return (
    <>
      <text class="lane-halo" y={Y.title}>
        {text('age')}
      </text>
      <path
        class="lane-bar"
        data-tone={settings.failures > 0 ? 'degraded' : 'unknown'}
        d={`M${plot.left} ${plot.bottom}${line}V${plot.bottom}z`}
      />
      <line class="rx-interval" x1={plot.left} x2={plot.right} y1={y(intervalS)} y2={y(intervalS)} />
      <text x={plot.left - 5} y={y(intervalS)} dy="0.32em" text-anchor="end">
        {durationText(intervalS)}
      </text>
      {!isHealthy && (
        <circle class="lane-solid" data-tone="failed" cx={plot.x(settings.crash)} cy={y(hour.lostS)} r={5} />
      )}
    </>
  );
}

export function Marks(props: Props) {
  const { text, hour, settings, isHealthy, plot } = props;
  const { crash } = settings;
  const lost = durationText(hour.lostS);
  const safeS = isHealthy ? crash : hour.lastSyncS;
  const safe = { from: 0, to: safeS, tone: 'healthy' } as const;
  const gap = { from: safeS, to: crash };
  return (
    <>
      <Lane
        plot={plot}
        name="PMX1"
        y={Y.source}
        height={LANE_HEIGHT}
        spans={[
          { ...safe, labels: [text('bar.written'), text('short.written')] },
          { ...gap, tone: 'failed', labels: [text('bar.lost', { time: lost }), lost, '✕'] },
        ]}
      />
      {hour.runs
        .filter(({ startS }) => startS >= 0)
        .map((run) => (
          <RunArrow key={run.startS} run={run} plot={plot} crashS={crash} />
        ))}
      <Lane
        plot={plot}
        name="PMX2"
        y={Y.target}
        height={LANE_HEIGHT}
        spans={[
          { ...safe, labels: [text('bar.replica')] },
          { ...gap, tone: 'unknown', labels: [text('bar.missing')] },
        ]}
      />
      {!isHealthy && <Cursor x={plot.x(crash)} top={Y.handle} bottom={plot.bottom} tone="failed" />}
      <Age {...props} />
    </>
  );
}
