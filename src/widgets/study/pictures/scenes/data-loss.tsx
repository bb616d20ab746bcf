/** The orders on PMX1, the replication runs below them, and what PMX2 has after the crash. */
import {
  type DataLossFacts,
  dataLoss,
  dataLossTexts,
  runLabel,
  timelineOf,
} from '../../../../course/quiz/pictures/families/data-loss.ts';
import { Order } from '../../../ui/drawings/cast/Disk.tsx';
import { mix } from '../../../ui/drawings/cast/geometry.ts';
import { Label, ToneSign, textWidth } from '../../../ui/drawings/cast/Label.tsx';
import { Server } from '../../../ui/drawings/cast/Server.tsx';
import { eased } from '../../../ui/live-figure/time.ts';
import type { Drawing, Scene, SceneInput } from '../scene.ts';

const ROW = { x: 12, y: 38, width: 288, height: 50 } as const;
const RUNS = { y: 116, pitch: 41 } as const;
const END_X = 310;
const TONES = { finished: 'healthy', failed: 'failed', running: 'degraded' } as const;

function draw({ facts, lang, time }: SceneInput<DataLossFacts>): Drawing {
  const text = dataLossTexts(lang);
  const { runs, copy } = timelineOf(facts);
  const last = copy?.start ?? 0;
  const pitch = ROW.width / facts.orders;
  const xAfter = (orders: number): number => ROW.x + orders * pitch;
  const orders = Array.from({ length: facts.orders }, (_, at) => ({ number: at + 1, x: xAfter(at + 0.5) }));
  const replicaY = RUNS.y + runs.length * RUNS.pitch - 6;
  const [snapshot, verdict] = [eased(time, 0, 0.4), eased(time, 2.3, 0.5)];
  const server = { x: 2, width: 316 };
  const width = Math.max(47, pitch - 8);
  const picture = (
    <>
      <Server {...server} y={1} height={98} name={text('source')} state={time > 1.9 ? 'off' : 'on'} />
      <Server {...server} y={replicaY} height={82} name={text('replica')} />
      {runs.map((run, at) => {
        const counts = run.state === 'running' ? [run.start] : [run.start, run.end];
        const down = (count: number): string => `M${xAfter(count)} ${ROW.y}V${RUNS.y + at * RUNS.pitch}`;
        return (
          <g key={run.start} stroke-width={1.5}>
            <path d={counts.map(down).join('')} stroke="var(--line-strong)" stroke-dasharray="1 4" />
            {run === copy && (
              <path d={down(last)} stroke="var(--healthy)" stroke-width={3} opacity={snapshot} />
            )}
          </g>
        );
      })}
      {runs.map((run, at) => {
        const [y, tone, label] = [RUNS.y + at * RUNS.pitch, TONES[run.state], runLabel(run, lang)];
        const [from, to] = [xAfter(run.start), run.state === 'running' ? END_X : xAfter(run.end)];
        const half = textWidth(label) / 2;
        return (
          <g key={run.start} stroke="var(--sunken)" stroke-width={5} paint-order="stroke">
            <Label x={Math.max(half + 2, Math.min((from + to) / 2, END_X - half))} y={y + 24} colour={tone}>
              {label}
            </Label>
            <path d={`M${from} ${y}H${to}`} stroke={`var(--${tone})`} stroke-width={8} />
            <circle cx={to} cy={y} r={9} fill={`var(--${tone})`} stroke="none" />
            <ToneSign x={to} y={y} scale={0.85} tone={tone} colour="var(--panel)" />
          </g>
        );
      })}
      <Label x={160} y={replicaY + 66} size={26} colour="muted" isBold opacity={1 - snapshot}>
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
                y={mix(61, replicaY + 57, share)}
                scale={1.2}
                number={number}
                opacity={share * 4}
              />
            ) : (
              <Order x={x} y={replicaY + 57} scale={1.2} number={number} state="lost" opacity={verdict} />
            )}
          </g>
        );
      })}
    </>
  );
  const targets = orders.map(({ number, x }) => [`order-${number}`, { ...ROW, x: x - width / 2, width }]);
  return { picture, height: replicaY + 87, targets: Object.fromEntries(targets) };
}

export default { family: dataLoss, draw } satisfies Scene<DataLossFacts>;
