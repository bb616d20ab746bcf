/** A row for each shop or part. After the answer, its outages join into one bar of downtime. */
import {
  type AvailabilityFacts,
  availability,
  availabilityTexts,
  budgetOf,
  downtimeOf,
  hoursText,
  isDoubled,
  type Row,
  rightRow,
  rowTexts,
  savingOf,
} from '../../../../course/quiz/pictures/families/availability.ts';
import { At } from '../../../ui/drawings/cast/At.tsx';
import { mix } from '../../../ui/drawings/cast/geometry.ts';
import { Label } from '../../../ui/drawings/cast/Label.tsx';
import { NetworkSwitch, Server } from '../../../ui/drawings/cast/Server.tsx';
import { Shop } from '../../../ui/drawings/cast/Shop.tsx';
import { eased } from '../../../ui/live-figure/time.ts';
import type { Drawing, Scene, SceneInput } from '../scene.ts';

const ROW = { x: 3, top: 24, width: 314, height: 64, pitch: 74 } as const;
const BAR = { x: 68, y: 45, width: 238, height: 9 } as const;
const ICON_X = 35;
const SYMBOLS = {
  ups: 'M-9-5h16v10h-16zM10-2v4M-5-2v4M-1-2v4',
  router: 'M-11-3h20l-4-3M11 3h-20l4 3',
} as const;

/** Centred on the origin, and at most 24 units high for a part. */
function Icon({ row }: { readonly row: Row }) {
  if (!('part' in row)) return <Shop x={0} y={-21} scale={0.6} open={1} />;
  if (row.part === 'switch') return <NetworkSwitch x={0} y={0} width={48} />;
  if (row.part === 'server')
    return (
      <At x={-24} y={-12} scale={0.4}>
        <Server x={0} y={0} width={120} height={58} name="" />
      </At>
    );
  return (
    <>
      <rect x={-24} y={-11} width={48} height={22} rx={4} fill="var(--metal)" />
      <path d={SYMBOLS[row.part]} fill="none" stroke="var(--on-metal)" stroke-width={1.5} />
    </>
  );
}

/** A mark for each outage of the year. As `joined` rises, they grow to scale and form a bar of this width. */
function Outages({
  row,
  width,
  joined,
}: {
  readonly row: Row;
  readonly width: number;
  readonly joined: number;
}) {
  const [count, markWidth] = 'part' in row ? [1, 0] : [row.outages, 3];
  return (
    <At x={BAR.x} y={BAR.y}>
      <rect
        width={BAR.width}
        height={BAR.height}
        rx={2}
        fill="var(--shutter)"
        opacity={markWidth ? 1 : joined}
      />
      {Array.from({ length: count }, (_, at) => (
        <rect
          key={at}
          x={mix(markWidth && ((at + 0.5) * BAR.width) / count, (at * width) / count, joined)}
          width={mix(markWidth, Math.max(width / count, 0.5), joined)}
          height={BAR.height}
          fill="var(--failed)"
        />
      ))}
    </At>
  );
}

function draw({ facts, lang, time }: SceneInput<AvailabilityFacts>): Drawing {
  const text = availabilityTexts(lang);
  const rows = facts.rows.map((row, at) => ({
    row,
    at,
    y: ROW.top + at * ROW.pitch,
    hours: downtimeOf(row),
  }));
  const budget = facts.form === 'promise' ? budgetOf(facts.percent) : 0;
  const scale = BAR.width / Math.max(budget, ...rows.map(({ hours }) => hours));
  const [joined, summed, verdict] = [eased(time, 0.1, 1.3), eased(time, 1.3, 0.4), eased(time, 2, 0.7)];
  const height = ROW.top + rows.length * ROW.pitch;
  const right = rightRow(facts);
  const picture = (
    <>
      <Label x={160} y={15} colour={summed ? 'ink' : 'muted'}>
        {text(`${facts.form}.${summed ? 'after' : 'before'}`, { budget: hoursText(budget, lang) })}
      </Label>
      {rows.map(({ at, y }) => (
        <rect key={at} x={ROW.x} y={y} width={ROW.width} height={ROW.height} rx={10} fill="var(--panel)" />
      ))}
      {facts.form === 'chain' && (
        <path d={`M${ICON_X} ${ROW.top + 32}V${height - 42}`} stroke="var(--cable)" stroke-width={3} />
      )}
      {rows.map(({ row, at, y, hours }) => {
        const { name, figure } = rowTexts(row, at, lang);
        const added = facts.form === 'chain' && at === right ? verdict : 0;
        const apart = isDoubled(row) ? 1 : added;
        const isWinner = at === right && verdict > 0;
        return (
          <At key={at} x={0} y={y}>
            {apart > 0 && (
              <rect
                x={ICON_X - 15}
                y={13}
                width={30}
                height={38}
                rx={6}
                fill="var(--panel)"
                stroke="var(--cable)"
                stroke-width={3}
              />
            )}
            {(apart > 0 ? [1, -1] : [0]).map((side) => (
              <At key={side} x={ICON_X + side * 15 * apart} y={32} scale={mix(1, 0.56, apart)}>
                <Icon row={row} />
              </At>
            ))}
            <Label x={BAR.x} y={19} anchor="start" isBold>
              {name}
            </Label>
            <Label x={BAR.x} y={37} anchor="start">
              {figure}
            </Label>
            <Label
              x={302}
              y={19}
              anchor="end"
              colour={isWinner ? 'healthy' : 'failed'}
              isBold
              opacity={summed}
            >
              {added > 0 ? text('saved', { total: hoursText(savingOf(row), lang) }) : hoursText(hours, lang)}
            </Label>
            <Outages row={row} width={(hours - added * savingOf(row)) * scale} joined={joined} />
            {budget > 0 && (
              <path
                d={`M${BAR.x + budget * scale} 41v17`}
                stroke="var(--ink)"
                stroke-width={2.5}
                opacity={summed}
              />
            )}
          </At>
        );
      })}
    </>
  );
  const targets = rows.map(({ at, y }) => [
    `row-${at + 1}`,
    { x: ROW.x, y, width: ROW.width, height: ROW.height },
  ]);
  return { picture, height, targets: Object.fromEntries(targets) };
}

export default { family: availability, draw } satisfies Scene<AvailabilityFacts>;
