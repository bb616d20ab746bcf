/** Up to six nodes in two rows. Each row has a switch, and one cable joins the two switches. */
import type { ComponentChildren, ComponentProps } from 'preact';
import { LanPath } from '../../../ui/drawings/cast/Cable.tsx';
import type { Box } from '../../../ui/drawings/cast/geometry.ts';
import { Label } from '../../../ui/drawings/cast/Label.tsx';
import { QDevice } from '../../../ui/drawings/cast/QDevice.tsx';
import { NetworkSwitch, Server } from '../../../ui/drawings/cast/Server.tsx';
import { type Cut, MarkedCable, routeOf } from './MarkedCable.tsx';

export const CLUSTER_HEIGHT = 320;
/** A node's children have the room below its faceplate, from y = 32. */
export const NODE_SIZE = { width: 96, height: 68 } as const;
export const DEVICE_PLACE = { x: 222, y: 156 } as const;
const ROWS = [
  { top: 6, port: 74, elbow: 93, socket: 110, hub: 121, device: 140 },
  { top: 238, port: 238, elbow: 219, socket: 202, hub: 191, device: 172 },
] as const;

interface ClusterNode extends Pick<ComponentProps<typeof Server>, 'name' | 'state' | 'badge' | 'children'> {
  readonly cut?: Cut;
}

interface Props {
  /** At most three nodes each. */
  readonly rows: readonly [upper: readonly ClusterNode[], lower: readonly ClusterNode[]];
  /** Of the cable between the switches. */
  readonly cut?: Cut;
  /** `reaches` says for each row whether it has a way to the QDevice. */
  readonly qdevice?:
    | { readonly label: string; readonly isOff: boolean; readonly reaches: readonly boolean[] }
    | undefined;
}

/** The box of a node, by its place among the `count` nodes of a row. */
export function nodeBox(row: number, at: number, count: number): Box {
  return { x: 112 + (at - (count - 1) / 2) * 106, y: ROWS[row ? 1 : 0].top, ...NODE_SIZE };
}

/** A target whose outline stands clear of the part's own. */
export function around({ x, y, width, height }: Box): Box {
  return { x: x - 3, y: y - 3, width: width + 6, height: height + 6 };
}

export function Cluster({ rows, cut, qdevice }: Props): ComponentChildren {
  return (
    <>
      <MarkedCable route={routeOf([160, 132], [160, 180])} cut={cut} />
      {ROWS.map(({ port, elbow, socket, hub, device }, row) => (
        <g key={row}>
          {qdevice?.reaches[row] && <LanPath route={routeOf([200, hub], [222, hub], [222, device])} />}
          {rows[row]?.map((node, at, { length }) => {
            const box = nodeBox(row, at, length);
            const from = box.x + box.width / 2;
            const to = 160 + Math.sign(from - 160) * 20;
            const route =
              from === to
                ? routeOf([from, port], [to, socket])
                : routeOf([from, port], [from, elbow], [to, elbow], [to, socket]);
            return (
              <g key={node.name}>
                <MarkedCable route={route} cut={node.cut} />
                <Server {...box} {...node} />
              </g>
            );
          })}
          <NetworkSwitch x={160} y={hub} />
        </g>
      ))}
      {qdevice && (
        <>
          <QDevice {...DEVICE_PLACE} scale={0.85} isOff={qdevice.isOff} />
          <Label x={245} y={qdevice.label.includes('\n') ? 152 : 161} anchor="start">
            {qdevice.label}
          </Label>
        </>
      )}
    </>
  );
}
