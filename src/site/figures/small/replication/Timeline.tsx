/** Draws replication as two lanes: what PMX1 writes, the runs, and the state that the replica on PMX2 has. */
import { lossAt, type Run } from '../../../../course/models/cluster/replication-timeline.ts';
import { durationText } from '../../../../i18n/duration.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { StatusIcon } from '../../../../widgets/ui/drawings/StatusIcon.tsx';
import { timeOfDay } from './example.ts';
import { replicationFigureTexts } from './texts.ts';
import '../../../../widgets/ui/drawings/node.css';
import '../legend.css';
import './timeline.css';

export interface Axis {
  readonly endS: number;
  readonly tickS: number;
}

interface Props {
  readonly lang: Lang;
  /** Unique on the page. */
  readonly id: string;
  readonly axis: Axis;
  readonly runs: readonly Run[];
  /** When PMX1 fails, if it does. */
  readonly crashS?: number;
}

const percentOf = (seconds: number, { endS }: Axis) => `${((100 * seconds) / endS).toFixed(2)}%`;

const spanOf = (fromS: number, toS: number, axis: Axis) => ({
  left: percentOf(fromS, axis),
  width: percentOf(toS - fromS, axis),
});

/** Each run leaves PMX1 at its snapshot. One that fails or is interrupted ends halfway, in a cross. */
function Transfers({ id, axis, runs, crashS = axis.endS }: Props) {
  return (
    <svg class="sync-transfers" aria-hidden="true">
      <marker id={`${id}-arrow`} class="sync-arrow" orient="auto" markerUnits="userSpaceOnUse">
        <path d="M2 0l-9-5v10z" />
      </marker>
      <marker id={`${id}-cross`} class="sync-cross" markerUnits="userSpaceOnUse">
        <path d="M-5-5 5 5M5-5-5 5" />
      </marker>
      {runs.map(({ startS, endS, failCount }) => {
        const arrives = failCount === 0 && endS <= crashS;
        return (
          <g key={startS} data-arrives={arrives}>
            <line
              x1={percentOf(startS, axis)}
              x2={percentOf(Math.min(endS, crashS), axis)}
              y2={arrives ? '95%' : '58%'}
              marker-end={`url(#${id}-${arrives ? 'arrow' : 'cross'})`}
            />
            {failCount === 0 && <circle cx={percentOf(startS, axis)} r={5} />}
          </g>
        );
      })}
    </svg>
  );
}

function SourceLane({ lang, axis, runs, crashS }: Props) {
  const text = replicationFigureTexts(lang);
  const safeS = crashS === undefined ? axis.endS : lossAt(runs, crashS).lastSyncS;
  return (
    <div class="sync-lane">
      <span class="sync-span sync-writes" data-tone="healthy" style={spanOf(0, safeS, axis)}>
        <span>{text('writes')}</span>
      </span>
      {crashS !== undefined && (
        <>
          <span class="sync-lost" style={spanOf(safeS, crashS, axis)}>
            <b>{text('lost', { lost: durationText(crashS - safeS) })}</b>
          </span>
          <span class="sync-span sync-failed" style={spanOf(crashS, axis.endS, axis)}>
            <StatusIcon tone="failed" /> <span>{text('failed')}</span>
          </span>
        </>
      )}
    </div>
  );
}

function ReplicaLane({ lang, axis, runs, crashS = axis.endS }: Props) {
  const text = replicationFigureTexts(lang);
  const arrived = runs.filter(({ endS, failCount }) => failCount === 0 && endS <= crashS);
  return (
    <div class="sync-lane">
      {arrived.map(({ startS, endS }, at) => (
        <span
          key={startS}
          class="sync-span sync-replica"
          style={spanOf(endS, arrived[at + 1]?.endS ?? axis.endS, axis)}
        >
          <span>{text('asOf')}</span> <b>{timeOfDay(startS)}</b>
        </span>
      ))}
    </div>
  );
}

export function Timeline(props: Props & { readonly explainsFailedRuns?: boolean }) {
  const { lang, axis, crashS, explainsFailedRuns } = props;
  const text = replicationFigureTexts(lang);
  const ticks = Array.from({ length: axis.endS / axis.tickS + 1 }, (_, at) => at * axis.tickS);
  return (
    <div aria-hidden="true">
      <div class="sync" data-crash={crashS !== undefined}>
        <p class="sync-node">
          <b>PMX1</b>
        </p>
        <SourceLane {...props} />
        <Transfers {...props} />
        <p class="sync-node">
          <b>PMX2</b> <span>{text('replica')}</span>
        </p>
        <ReplicaLane {...props} />
        <div class="sync-axis">
          {ticks.map((seconds) => (
            <span key={seconds} style={{ left: percentOf(seconds, axis) }}>
              {timeOfDay(seconds)}
            </span>
          ))}
        </div>
      </div>
      <div class="small-figure-legend">
        <span>
          <i class="sync-snapshot-key" /> {text('snapshot')}
        </span>
        <span>
          <i class="draw-replication sync-transfer-key" data-to-second="true" /> {text('transfer')}
        </span>
        {explainsFailedRuns && (
          <span>
            <StatusIcon tone="failed" /> {text('failedRun')}
          </span>
        )}
      </div>
    </div>
  );
}
