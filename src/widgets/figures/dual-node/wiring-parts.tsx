/** The parts that both layouts of the wiring plan are drawn with. */
import { At, Cable, Label, LINE_HEIGHT, type Point, textWidth } from '../authoring.ts';

/** The names and addresses that a lesson's commands use. */
export interface Addresses {
  /** For each node: the bond, link 0 and link 1. */
  readonly nodes: readonly (readonly string[])[];
  readonly qdevice: { readonly name: string; readonly address: string };
}

export interface PlanProps {
  readonly addresses?: Addresses | undefined;
}

export const NODE_NAMES = ['PMX1', 'PMX2'];
/** The cable of each port. The fifth is thick because it is fast. */
const CABLES = [{}, {}, { tone: 'healthy' }, { tone: 'healthy' }, { weight: 7 }] as const;
const PORT_SIZE = 24;

export function Port({ number, ...place }: Point & { readonly number: number }) {
  const half = PORT_SIZE / 2;
  return (
    <At {...place}>
      <rect x={-half} y={-half} width={PORT_SIZE} height={PORT_SIZE} rx={4} fill="var(--metal)" />
      <Label x={0} y={5} colour="on-metal" isBold>
        {String(number)}
      </Label>
    </At>
  );
}

/** The five cables with their ports. `ends` gives the centres of a lane's two ports. */
export function Lanes({ ends }: { readonly ends: readonly (readonly [Point, Point])[] }) {
  return (
    <>
      {ends.map(([from, to], at) => {
        const reach = {
          x: (Math.sign(to.x - from.x) * PORT_SIZE) / 2,
          y: (Math.sign(to.y - from.y) * PORT_SIZE) / 2,
        };
        const start = { x: from.x + reach.x, y: from.y + reach.y };
        const end = { x: to.x - reach.x, y: to.y - reach.y };
        return (
          <g key={at}>
            <Cable route={[start, end]} {...CABLES[at]} />
            <Port {...from} number={at + 1} />
            <Port {...to} number={at + 1} />
          </g>
        );
      })}
    </>
  );
}

/** A frame that joins the first two ports into a bond. */
export function Bond({ from, to }: { readonly from: Point; readonly to: Point }) {
  const reach = PORT_SIZE / 2 + 5;
  return (
    <rect
      x={from.x - reach}
      y={from.y - reach}
      width={to.x - from.x + 2 * reach}
      height={to.y - from.y + 2 * reach}
      rx={8}
      fill="var(--shutter)"
      stroke="var(--line-strong)"
    />
  );
}

interface InterfaceProps extends Point {
  readonly name: string;
  readonly address: string | undefined;
  /** Moves the address sideways, where it would touch its neighbour. */
  readonly shift?: number | undefined;
}

/** The name of an interface with its address below it, centred on the point. */
export function Interface({ name, address, shift = 0, x, y }: InterfaceProps) {
  return (
    <>
      <Label x={x} y={address ? y - 3 : y + 5} isBold>
        {name}
      </Label>
      {address && (
        <Label x={x + shift} y={y + 14}>
          {address}
        </Label>
      )}
    </>
  );
}

/** A label that lies across vertical cables, centred on the point. */
export function Plate({
  x,
  y,
  colour,
  children,
}: Point & { readonly colour: 'healthy' | 'ink'; readonly children: string }) {
  const width = textWidth(children) + 8;
  const height = children.split('\n').length * LINE_HEIGHT + 8;
  return (
    <At x={x} y={y - height / 2}>
      <rect
        x={-width / 2}
        width={width}
        height={height}
        rx={6}
        fill="var(--panel)"
        stroke={`var(--${colour})`}
      />
      <Label x={0} y={17.5} colour={colour}>
        {children}
      </Label>
    </At>
  );
}
