/** Draws the availability quiz question: a row for each shop or device, whose outages merge into a downtime bar. */
import type { JSX } from 'preact';
import {
  type AvailabilityFacts,
  availability,
  availabilityTexts,
  budgetOf,
  downtimeOf,
  figureOf,
  hoursText,
  isDoubled,
  nameOf,
  type Row,
  rightRow,
  savingOf,
} from '#course/quiz/pictures/families/availability.ts';
import { At } from '../../../ui/drawings/cast/At.tsx';
import { mix } from '../../../ui/drawings/cast/geometry.ts';
import { Label } from '../../../ui/drawings/cast/Label.tsx';
import { NetworkSwitch, Server } from '../../../ui/drawings/cast/Server.tsx';
import { Shop } from '../../../ui/drawings/cast/Shop.tsx';
import { eased } from '../../../ui/live-figure/time.ts';
import type { Drawing, DrawingInput, FamilyDrawing } from '../drawing.ts';

const ROW = { x: 6, top: 25, width: 308, height: 63, pitch: 73 } as const;
const BAR = { x: 72, y: 44, width: 232, height: 9 } as const;
const ICON_X = 38;
const CABLE = { stroke: 'var(--cable)', 'stroke-width': 3 } as const;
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

/** A shop has a mark for each outage of the year. As `joined` rises, the year fades and they form a bar of this width. */
function outageMarks(row: Row, width: number, joined: number): JSX.Element {
  const bar = { y: BAR.y, height: BAR.height, fill: 'var(--failed)' };
  if ('part' in row) return <rect {...bar} x={BAR.x} width={Math.max(width, 1) * joined} />;
  return (
    <>
      <rect {...BAR} rx={2} fill="var(--shutter)" opacity={1 - joined} />
      {Array.from({ length: row.outages }, (_, at) => (
        <rect
          key={at}
          {...bar}
          x={BAR.x + mix((at + 0.5) * BAR.width, at * width, joined) / row.outages}
          width={mix(3, Math.max(width / row.outages, 0.5), joined)}
        />
      ))}
    </>
  );
}

function draw({ facts, lang, time }: DrawingInput<AvailabilityFacts>): Drawing {
  const text = availabilityTexts(lang);
  const rows = facts.rows.map((row, at) => ({ row, at, y: ROW.top + at * ROW.pitch }));
  // The form `promise` asks about an SLA, and marks the downtime that it allows on each bar.
  const budget = facts.form === 'promise' ? budgetOf(facts.percent) : 0;
  const longest = Math.max(budget, ...rows.map(({ row }) => downtimeOf(row)));
  const scale = BAR.width / longest;
  const values = { budget: hoursText(budget, lang), longest: hoursText(longest, lang) };
  const [joined, summed, verdict] = [eased(time, 0.1, 1.3), eased(time, 1.3, 0.4), eased(time, 2, 0.7)];
  const height = ROW.top + rows.length * ROW.pitch;
  const right = rightRow(facts);
  const picture = (
    <>
      <Label x={160} y={15} colour={summed ? 'ink' : 'muted'}>
        {text(`${facts.form}.${summed ? 'after' : 'before'}`, values)}
      </Label>
      {rows.map(({ at, y }) => (
        <rect key={at} x={ROW.x} y={y} width={ROW.width} height={ROW.height} rx={10} fill="var(--panel)" />
      ))}
      {facts.form === 'chain' && <path d={`M${ICON_X} ${ROW.top + 32}V${height - 42}`} {...CABLE} />}
      {rows.map(({ row, at, y }) => {
        const hours = downtimeOf(row);
        const added = facts.form === 'chain' && at === right ? verdict : 0;
        const apart = isDoubled(row) ? 1 : added;
        const colour = at === right && verdict > 0 ? 'healthy' : 'failed';
        const saved = added * savingOf(row) * scale;
        return (
          <At key={at} x={0} y={y}>
            {apart > 0 && <path d={`M${ICON_X - 15} 13h30v38h-30z`} fill="var(--panel)" {...CABLE} />}
            {(apart > 0 ? [1, -1] : [0]).map((side) => (
              <At key={side} x={ICON_X + side * 15 * apart} y={32} scale={mix(1, 0.56, apart)}>
                <Icon row={row} />
              </At>
            ))}
            <Label x={BAR.x} y={19} anchor="start" isBold>
              {nameOf(row, at, lang)}
            </Label>
            <Label x={BAR.x} y={37} anchor="start">
              {figureOf(row, lang)}
            </Label>
            <Label x={298} y={19} anchor="end" colour={colour} isBold opacity={summed}>
              {added > 0 ? text('saved', { total: hoursText(savingOf(row), lang) }) : hoursText(hours, lang)}
            </Label>
            {outageMarks(row, hours * scale, joined)}
            <rect {...BAR} x={BAR.x + hours * scale - saved} width={saved} fill="var(--healthy)" />
            {budget > 0 && <path d={`M${BAR.x + budget * scale} 41v15`} {...CABLE} opacity={summed} />}
          </At>
        );
      })}
    </>
  );
  const targets = rows.map(({ at, y }) => [
    `row-${at + 1}`,
    { x: ROW.x - 3, y: y - 3, width: ROW.width + 6, height: ROW.height + 6 },
  ]);
  return { picture, height, targets: Object.fromEntries(targets) };
}

export default { family: availability, draw } satisfies FamilyDrawing<AvailabilityFacts>;
