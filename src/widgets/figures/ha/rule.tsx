/** A rule prefers PMX1. The reader pulls its plug and switches it on again, and the shop comes back without its last orders. */
import {
  Disk,
  diskOf,
  type Figure,
  type Frame,
  type FrameInput,
  Label,
  linear,
  momentAt,
  nextOf,
  orderSlotOf,
  phaseAt,
  timeOf,
} from '../authoring.ts';
import { LAPSE } from '../pulled-plug.tsx';
import { LAST_CONFIRMED, LAST_COPIED, LastOrders, STRANDED } from '../replication/LastOrders.tsx';
import { failover, MIGRATION, migration, RUNNING } from './cluster.ts';
import { HaDrawing, haFigure, haLayout, powerHandle } from './HaDrawing.tsx';
import { haTexts } from './texts.ts';

/** The rule's sign stands above the disk. */
const SHELF = { sign: 22, height: 98 } as const;
const LAYOUTS = { wide: haLayout('wide', SHELF.height), narrow: haLayout('narrow', SHELF.height) };
const SLOTS = { wide: 7, narrow: 4 } as const;
/** Seconds of playback after PMX1 is switched on. A migration replicates the disk before the shop moves. */
const RETURN = { wiping: 0.6, moving: 2.2, end: 2.2 + MIGRATION.end } as const;

interface ShelfProps {
  readonly input: FrameInput;
  readonly node: 'first' | 'second';
  readonly lost: number;
  readonly isOff?: boolean;
}

/** What the rule says about a node, and the orders on its disk. */
function Shelf({ input: { lang, layout }, node, lost, isOff = false }: ShelfProps) {
  const text = haTexts(lang);
  const isFirst = node === 'first';
  const { [isFirst ? 'left' : 'right']: server, shelfY } = LAYOUTS[layout];
  const disk = { ...diskOf(server, layout), y: shelfY + SHELF.sign + 5 };
  const middle = disk.x + disk.width / 2;
  const first = LAST_CONFIRMED - SLOTS[layout] + 1;
  return (
    <>
      <rect
        {...disk}
        y={shelfY}
        height={SHELF.sign}
        rx={6}
        fill="var(--sunken)"
        stroke={isFirst ? 'var(--ink)' : 'var(--line)'}
      />
      <Label x={middle} y={shelfY + 16} isBold={isFirst}>
        {text(`rule.${node}.${layout}`)}
      </Label>
      <Disk {...disk} />
      <Label x={middle} y={disk.y + 27} colour={lost > 0 ? 'failed' : 'muted'} isBold={lost > 0}>
        {text(lost > 0 ? `rule.${node}.lost` : `rule.${node}.disk`, { count: STRANDED.length })}
      </Label>
      <LastOrders
        first={first}
        lost={lost}
        isOff={isOff}
        placeOf={(order) => orderSlotOf(disk, SLOTS[layout], order - first)}
        isOriginal={isFirst}
      />
    </>
  );
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const text = haTexts(lang);
  const places = LAYOUTS[layout];
  const [plug, on] = [timeOf(input, 'plug'), timeOf(input, 'on')];
  const starts = {
    down: plug,
    failed: plug + LAPSE.rest,
    wiping: on,
    returning: on + RETURN.moving,
    returned: on + RETURN.end,
  };
  const phase = phaseAt(time, 'running', starts);
  const untilReturn = time >= plug ? failover(input, time - plug) : RUNNING;
  const back = { ...migration('PMX1', time - starts.returning), isLive: phase === 'returning' };
  const isWaiting = phase === 'running' || phase === 'failed';
  const orders = { first: LAST_COPIED + 1, last: LAST_CONFIRMED };
  return {
    picture: (
      <HaDrawing
        input={input}
        places={places}
        cluster={time >= on ? back : untilReturn}
        handleAt={isWaiting ? 'server' : undefined}
      >
        <Shelf
          input={input}
          node="first"
          lost={linear(time, on + RETURN.wiping, 1.2)}
          isOff={time >= plug && time < on}
        />
        <Shelf input={input} node="second" lost={linear(time, plug + LAPSE.open, 1)} />
      </HaDrawing>
    ),
    result: text(`rule.${phase}.result`, orders),
    detail: text(`rule.${phase}.detail`, orders),
    handles: isWaiting ? [powerHandle(input, places, phase === 'running' ? 'plug' : 'on')] : [],
    nextStop: nextOf(time, Object.values(starts)),
  };
}

const FAILED = momentAt(LAPSE.rest, { plug: 0 });
const RETURNED = momentAt(LAPSE.rest + RETURN.end, { plug: 0, on: LAPSE.rest });

export const RULE: Figure = {
  ...haFigure('rule', LAYOUTS),
  frame,
  stills: [FAILED, RETURNED],
  states: [momentAt(0), FAILED, RETURNED],
};
