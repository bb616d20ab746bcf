/** The drawing that most figures start from: PMX1 and PMX2 side by side, each with a place for the shop. */
import type { ComponentChildren } from 'preact';
import type { Box, Point, Route } from '../ui/drawings/cast/geometry.ts';
import { Label } from '../ui/drawings/cast/Label.tsx';
import { Shop } from '../ui/drawings/cast/Shop.tsx';
import type { Tone } from '../ui/drawings/StatusIcon.tsx';
import { useLang } from '../ui/frame/lang.ts';
import { type Layout, WIDTHS } from '../ui/live-figure/figure.ts';
import { liveFigureTexts } from '../ui/live-figure/texts.ts';

const SERVER_WIDTHS = { wide: 212, narrow: 126 } as const;
const MARGIN = 4;

/** The distance from a server's top to the first free place below its shop. */
export const BELOW_SHOP = { wide: 124, narrow: 134 } as const;

export interface TwoServers {
  readonly left: Box;
  readonly right: Box;
  /** The x of the picture's middle. */
  readonly middle: number;
  /** A straight cable from the left server to the right one. */
  readonly cableAt: (y: number) => Route;
  /** A cable that runs so far below the servers. On a phone, only there is room for things to travel. */
  readonly cableBelow: (depth: number) => Route;
}

export function twoServers(layout: Layout, y: number, height: number): TwoServers {
  const width = SERVER_WIDTHS[layout];
  const left = { x: MARGIN, y, width, height };
  const right = { ...left, x: WIDTHS[layout] - MARGIN - width };
  return {
    left,
    right,
    middle: WIDTHS[layout] / 2,
    cableAt: (at) => [
      { x: left.x + width, y: at },
      { x: right.x, y: at },
    ],
    cableBelow: (depth) => [
      { x: left.x + 28, y: y + height },
      { x: left.x + 28, y: y + height + depth },
      { x: right.x + width - 28, y: y + height + depth },
      { x: right.x + width - 28, y: y + height },
    ],
  };
}

/** Where a server's power switch is: on the right of its faceplate. */
export const powerSwitchOf = ({ x, y, width }: Box): Point => ({ x: x + width - 22, y: y + 16 });

/** The centre of the shop's front, where customers and orders arrive. */
export function shopFrontOf({ x, y, width }: Box, layout: Layout): Point {
  return layout === 'wide' ? { x: x + 52, y: y + 88 } : { x: x + width / 2, y: y + 80 };
}

/** Where the shop carries its `HaMark`: on the left end of its awning. */
export function haMarkOf(server: Box, layout: Layout): Point {
  return { x: shopFrontOf(server, layout).x - 32, y: server.y + (layout === 'wide' ? 54 : 52) };
}

const DISK_HEIGHT = 72;

/** The height of a server with a shop and a disk. Add 10 if it has a badge. */
export const heightWithDisk = (layout: Layout): number => BELOW_SHOP[layout] + DISK_HEIGHT + 12;

/** The disk below a server's shop. It holds a row of seven orders, or four on a phone. */
export function diskOf({ x, y, width }: Box, layout: Layout): Box {
  const inset = layout === 'wide' ? 11 : 6;
  return { x: x + inset, y: y + BELOW_SHOP[layout] + 2, width: width - 2 * inset, height: DISK_HEIGHT };
}

interface Props {
  readonly layout: Layout;
  readonly server: Box;
  readonly open: number;
  /** The shop's state in a word or two. */
  readonly status: string;
  readonly tone?: Tone | undefined;
  /** What the shop's window shows. */
  readonly children?: ComponentChildren;
}

/** The shop in its server, with its name and state beside it, or on a phone below it. Draw it after the server. */
export function LabelledShop({ layout, server, open, status, tone, children }: Props) {
  const lang = useLang();
  const { x } = shopFrontOf(server, layout);
  const colour = tone ?? (open > 0 ? 'healthy' : 'muted');
  const isWide = layout === 'wide';
  return (
    <>
      <Shop x={x} y={server.y + (isWide ? 44 : 41)} open={open} tone={tone}>
        {children}
      </Shop>
      {isWide && (
        <Label x={x + 48} y={server.y + 76} anchor="start" size={16} isBold>
          {liveFigureTexts(lang)('shop')}
        </Label>
      )}
      <Label
        x={isWide ? x + 48 : x}
        y={server.y + (isWide ? 95 : 127)}
        anchor={isWide ? 'start' : 'middle'}
        colour={colour}
      >
        {status}
      </Label>
    </>
  );
}
