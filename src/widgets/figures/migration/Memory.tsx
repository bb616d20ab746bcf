/** The shop's memory as a grid of squares in each server, and the squares that are on their way. */
import {
  At,
  BELOW_SHOP,
  type Box,
  between,
  coordinates,
  eased,
  Label,
  type Layout,
  linear,
  type Point,
  type Route,
  shopFrontOf,
  textWidth,
  useLang,
} from '../authoring.ts';
import { FLIGHT_S, SQUARES, type Story, WRITE_S } from './story.ts';
import { migrationTexts } from './texts.ts';

const GRIDS = { wide: { columns: 9, pitch: 21 }, narrow: { columns: 6, pitch: 18 } } as const;
/** The share of its flight that a square needs between its place and the plug. */
const TO_PLUG = 0.22;
const ALL_SQUARES = Array.from({ length: SQUARES }, (_, at) => at);

/** The distances from a server's top to its grid. */
export function gridSpanOf(layout: Layout): { readonly top: number; readonly bottom: number } {
  const { columns, pitch } = GRIDS[layout];
  const top = BELOW_SHOP[layout] + 17;
  return { top, bottom: top + (SQUARES / columns) * pitch };
}

function centreOf({ x, y, width }: Box, layout: Layout, square: number): Point {
  const { columns, pitch } = GRIDS[layout];
  return {
    x: x + width / 2 + ((square % columns) - (columns - 1) / 2) * pitch,
    y: y + gridSpanOf(layout).top + (Math.floor(square / columns) + 0.5) * pitch,
  };
}

/** A square that is `changed` on PMX1 is `stale` on PMX2. */
type SquareState = 'empty' | 'current' | 'changed' | 'stale';

const LOOKS = {
  empty: { fill: 'none', stroke: 'var(--line)' },
  current: { fill: 'var(--data-sector)', stroke: 'var(--panel)' },
  changed: { fill: 'var(--degraded-ground)', stroke: 'var(--degraded)', 'stroke-width': 1.5 },
  stale: { fill: 'none', stroke: 'var(--degraded)', 'stroke-dasharray': '2 3' },
} as const;

const TRIANGLE = 'm0-4.5l5 8.5h-10z';
const SLASH = 'm-4.5 4.5l9-9';

interface SquaresProps {
  readonly state: SquareState;
  readonly centres: readonly Point[];
  readonly size: number;
}

/** All squares of one state share a path, which keeps a frame cheap. */
function Squares({ state, centres, size }: SquaresProps) {
  const atEach = (shape: string) => centres.map((centre) => `M${coordinates(centre)}${shape}`).join('');
  return (
    <g data-squares={state}>
      <path d={atEach(`m${-size / 2} ${-size / 2}h${size}v${size}h${-size}z`)} {...LOOKS[state]} />
      {state === 'changed' && <path d={atEach(TRIANGLE)} fill="var(--degraded)" />}
      {state === 'stale' && <path d={atEach(SLASH)} stroke="var(--degraded)" stroke-width={1.5} />}
    </g>
  );
}

interface Props {
  readonly layout: Layout;
  readonly story: Story;
  /** Seconds of playback since the migration began. */
  readonly elapsedS: number;
}

interface GridProps extends Pick<Props, 'layout'> {
  readonly server: Box;
  readonly states: readonly SquareState[];
  /** The state that a key below the grid explains. */
  readonly keyed: 'changed' | 'stale';
  readonly hasKey: boolean;
}

function Grid({ layout, server, states, keyed, hasKey }: GridProps) {
  const text = migrationTexts(useLang());
  const { top, bottom } = gridSpanOf(layout);
  const size = GRIDS[layout].pitch - 3;
  const middle = server.x + server.width / 2;
  const key = text(`memory.${keyed}`);
  return (
    <>
      <Label x={middle} y={server.y + top - 5} colour="muted">
        {text('memory')}
      </Label>
      {[...new Set(states)].map((state) => (
        <Squares
          key={state}
          state={state}
          size={size}
          centres={ALL_SQUARES.filter((at) => states[at] === state).map((at) => centreOf(server, layout, at))}
        />
      ))}
      {hasKey && (
        <At x={middle - textWidth(key) / 2 - 2} y={server.y + bottom + 13}>
          <Squares state={keyed} size={14} centres={[{ x: 0, y: 0 }]} />
          <Label x={12} y={5} anchor="start" colour="degraded">
            {key}
          </Label>
        </At>
      )}
    </>
  );
}

function statesAt({ transfers, switched }: Story, elapsedS: number) {
  const source = ALL_SQUARES.map((): SquareState => 'current');
  const target = ALL_SQUARES.map((): SquareState => 'empty');
  for (const { square, sent, changed } of transfers) {
    if (elapsedS >= sent) source[square] = elapsedS >= changed ? 'changed' : 'current';
    if (elapsedS >= sent + FLIGHT_S) target[square] = elapsedS >= changed ? 'stale' : 'current';
  }
  return { source: elapsedS >= switched ? source.fill('empty') : source, target };
}

/** Every square spends the same time on the cable, wherever it lies in the grid, so that they cross in single file. */
function flightPoint(from: Point, [entry, exit]: Route, to: Point, share: number): Point {
  if (share < TO_PLUG) return between(from, entry, share / TO_PLUG);
  if (share < 1 - TO_PLUG) return between(entry, exit, linear(share, TO_PLUG, 1 - 2 * TO_PLUG));
  return between(exit, to, linear(share, 1 - TO_PLUG, TO_PLUG));
}

export function Memory(props: Props & { readonly left: Box; readonly right: Box; readonly cable: Route }) {
  const { layout, story, elapsedS, left, right, cable } = props;
  const { source, target } = statesAt(story, elapsedS);
  const hasKey = elapsedS < story.switched && story.transfers.some(({ changed }) => elapsedS >= changed);
  const flying = story.transfers
    .filter(({ sent }) => elapsedS > sent && elapsedS < sent + FLIGHT_S)
    .map(({ square, sent }) => {
      const share = linear(elapsedS, sent, FLIGHT_S);
      return flightPoint(centreOf(left, layout, square), cable, centreOf(right, layout, square), share);
    });
  const writes = story.transfers
    .filter(({ changed }) => elapsedS > changed - WRITE_S && elapsedS < changed)
    .map(({ square, changed }) =>
      between(
        shopFrontOf(left, layout),
        centreOf(left, layout, square),
        eased(elapsedS, changed - WRITE_S, WRITE_S),
      ),
    );
  return (
    <>
      <Grid layout={layout} server={left} states={source} keyed="changed" hasKey={hasKey} />
      <Grid layout={layout} server={right} states={target} keyed="stale" hasKey={hasKey} />
      <Squares state="current" size={13} centres={flying} />
      <Squares state="changed" size={13} centres={writes} />
    </>
  );
}
