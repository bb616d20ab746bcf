/**
 * The positions of the parts and wires in the single-point-of-failure diagram. `x` is in percent of its width, `y` in
 * units of about one line of text.
 */
import {
  linksOf,
  nodeIdsOf,
  type Outcome,
  type Part,
  partsOf,
  switchesOf,
  upsOf,
} from '#course/models/architecture/failure-points.ts';
import type { Wire } from '../../../authoring.ts';
import type { Settings } from './settings.ts';

export const HEIGHT = 21;
export const ROWS = { top: 1.3, switch: 5, nodeTop: 8, nodeBottom: 17.2, ups: 19.8, replication: 15.9 };
export const LINK_ROWS = [9.6, 12.1];

const spread = (count: number, step: number) =>
  Array.from({ length: count }, (_, at) => 50 + (at - (count - 1) / 2) * step);

const curve = (x1: number, y1: number, x2: number, y2: number) =>
  `M${x1} ${y1}C${x1} ${(y1 + y2) / 2} ${x2} ${(y1 + y2) / 2} ${x2} ${y2}`;

export function layoutOf(settings: Settings, outcome: Outcome) {
  const works = (part: Part) => outcome.hasPower && !settings.failed.includes(part);
  const place = (parts: readonly Part[], step: number) =>
    parts.map((part, at) => ({ part, x: spread(parts.length, step)[at] ?? 50 }));
  const ids = nodeIdsOf(settings.architecture);
  const nodes = place(
    ids.map((id): Part => `node${id}`),
    ids.length === 2 ? 67 : 34,
  );
  const switches = place(switchesOf(settings), 44);
  const ups = place(upsOf(settings), 44);
  const hasExternalDevice = partsOf(settings).includes('qdevice') && settings.qdevice === 'external';
  const clientsX = hasExternalDevice ? 24 : 50;
  const deviceX = 76;
  const uplinks = [
    { x: clientsX, y: ROWS.top + 0.9, isUp: true },
    ...(hasExternalDevice ? [{ x: deviceX, y: ROWS.top + 0.9, isUp: works('qdevice') }] : []),
    ...nodes.map(({ part, x }) => ({ x, y: ROWS.nodeTop, isUp: works(part) })),
  ];
  // Offset each wire's end towards its origin, so that two wires to the same node end side by side.
  const port = (from: number) => (from - 50) / 8;
  const wires: Wire[] = [
    ...switches.flatMap(({ part, x }) =>
      uplinks.map((end) => ({
        path: curve(
          x + port(end.x),
          ROWS.switch + (end.y > ROWS.switch ? 0.9 : -0.9),
          end.x + port(x),
          end.y,
        ),
        class: settings.isLanBusy && works(part) && end.isUp ? 'fp-busy' : undefined,
        isDown: !works(part) || !end.isUp,
      })),
    ),
    ...ups.flatMap(({ part, x }) =>
      nodes.map((node) => ({
        path: curve(x + port(node.x), ROWS.ups - 0.9, node.x + port(x), ROWS.nodeBottom),
        class: 'fp-power',
        isDown: !works(part),
      })),
    ),
    ...linksOf(settings).map((part, at) => ({
      path: `M30 ${LINK_ROWS[at]}H70`,
      isDown: !works(part) || nodes.some((node) => !works(node.part)),
    })),
  ];
  return { nodes, switches, ups, wires, clientsX, deviceX, hasExternalDevice };
}
