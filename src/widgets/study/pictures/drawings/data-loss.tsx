/** Draws the data loss quiz question: a VM's orders on PMX1, the replication runs, and what PMX2 has after the crash. */
import {
  type DataLossFacts,
  dataLoss,
  dataLossTexts,
  timelineOf,
} from '#course/quiz/pictures/families/data-loss.ts';
import { At } from '../../../ui/drawings/cast/At.tsx';
import { Order } from '../../../ui/drawings/cast/Disk.tsx';
import { mix } from '../../../ui/drawings/cast/geometry.ts';
import { Label, ToneSign } from '../../../ui/drawings/cast/Label.tsx';
import { Server } from '../../../ui/drawings/cast/Server.tsx';
import { eased } from '../../../ui/live-figure/time.ts';
import { DRAWING_WIDTH, type Drawing, type DrawingInput, type FamilyDrawing } from '../drawing.ts';

const ROW = { x: 12, y: 38, width: 288, height: 50 } as const;
const [RUNS_Y, REPLICA_Y] = [118, 188];
/** Half the width of a run's label. */
const REACH = 53;
const END_X = 310;
const TONES = { finished: 'healthy', failed: 'failed', running: 'degraded' } as const;

function draw({ facts, lang, time }: DrawingInput<DataLossFacts>): Drawing {
  const text = dataLossTexts(lang);
  const { runs, copy } = timelineOf(facts);
  const last = copy?.start ?? 0;
  const pitch = ROW.width / facts.orders;
  const xAfter = (orders: number): number => ROW.x + orders * pitch;
  const orders = Array.from({ length: facts.orders }, (_, at) => ({ number: at + 1, x: xAfter(at + 0.5) }));
  // A label stands as close to the start of its run as the other labels allow.
  const labelX = (at: number): number =>
    Math.min(
      Math.max(xAfter(runs[at]?.start ?? 0), at > 0 ? labelX(at - 1) + 2 * REACH : REACH),
      DRAWING_WIDTH - (2 * (runs.length - at) - 1) * REACH,
    );
  const [snapshot, verdict] = [eased(time, 0, 0.4), eased(time, 2.3, 0.5)];
  const server = { x: 2, width: 316 };
  const width = Math.max(47, pitch - 8);
  const picture = (
    <>
      <Server {...server} y={1} height={98} name={text('source')} state={time > 1.9 ? 'off' : 'on'} />
      <Server {...server} y={REPLICA_Y} height={82} name={text('replica')} />
      <path d={`M2 ${RUNS_Y}H318`} stroke="var(--line-strong)" stroke-width={1.5} />
      {runs.map((run, at) => {
        const tone = TONES[run.state];
        const [from, to] = [xAfter(run.start), run.state === 'running' ? END_X : xAfter(run.end)];
        const x = labelX(at);
        return (
          <At key={run.start} x={0} y={RUNS_Y} tone={tone}>
            <g fill="none" stroke="var(--tone)">
              <path d={`M${from} -28V8C${from} 22 ${x} 12 ${x} 26`} stroke-width={1.5} />
              <path d={`M${from} 0H${to}`} stroke-width={8} />
              {run === copy && (
                <path d={`M${from} 0V${ROW.y - RUNS_Y}`} stroke-width={3} opacity={snapshot} />
              )}
            </g>
            <circle cx={to} r={9} fill="var(--tone)" />
            <ToneSign x={to} y={0} scale={0.85} tone={tone} colour="var(--panel)" />
            <Label x={x} y={41} colour={tone}>
              {text(`run.${run.state}`, { time: run.from })}
            </Label>
          </At>
        );
      })}
      <Label x={160} y={REPLICA_Y + 66} size={26} colour="muted" isBold opacity={1 - snapshot}>
        ?
      </Label>
      {orders.map(({ number, x }) => {
        const isCopied = number <= last;
        const share = eased(time, 0.4 + number * 0.08, 0.8);
        return (
          <g key={number}>
            <Order
              x={x}
              y={61}
              scale={1.2}
              number={number}
              state={isCopied || !verdict ? 'stored' : 'single'}
            />
            {isCopied ? (
              <Order
                x={x}
                y={mix(61, REPLICA_Y + 57, share)}
                scale={1.2}
                number={number}
                opacity={share * 4}
              />
            ) : (
              <Order x={x} y={REPLICA_Y + 57} scale={1.2} number={number} state="lost" opacity={verdict} />
            )}
          </g>
        );
      })}
    </>
  );
  const targets = orders.map(({ number, x }) => [`order-${number}`, { ...ROW, x: x - width / 2, width }]);
  return { picture, height: REPLICA_Y + 87, targets: Object.fromEntries(targets) };
}

export default { family: dataLoss, draw } satisfies FamilyDrawing<DataLossFacts>;
