/** A small picture of an architecture, without words: its servers, the shop and where the shop's data lies. */
import type { Architecture } from '#course/three-architectures/architectures.ts';
import './architecture.css';
import { At } from './cast/At.tsx';
import { Cable } from './cast/Cable.tsx';
import { Disk } from './cast/Disk.tsx';
import { memoized } from './cast/memoized.ts';
import { QDevice } from './cast/QDevice.tsx';
import { Server } from './cast/Server.tsx';
import { Shop } from './cast/Shop.tsx';
import './tones.css';

const NODES: Readonly<Record<Architecture, number>> = { 'single-node': 1, 'dual-node': 2, ceph: 3 };
const SERVER = { width: 104, height: 156 };
const DISK = { y: 120, rowWidth: 92, height: 28, most: 12 };
const GAPS: Readonly<Record<Architecture, number>> = { 'single-node': 0, 'dual-node': 92, ceph: 16 };
const MARGIN = 6;

function Node({
  x,
  hasShop,
  disks,
}: {
  readonly x: number;
  readonly hasShop: boolean;
  readonly disks: number;
}) {
  const pitch = DISK.rowWidth / disks;
  // Narrow disks are drawn at a smaller scale, which keeps their rims flat.
  const scale = Math.min(1, 3 / disks);
  return (
    <Server x={x} y={0} {...SERVER} name="">
      {hasShop && <Shop x={SERVER.width / 2} y={39} open={1} />}
      {Array.from({ length: disks }, (_, at) => (
        <At key={at} x={(SERVER.width - DISK.rowWidth) / 2 + (at + 0.09) * pitch} y={DISK.y} scale={scale}>
          <Disk x={0} y={0} width={(0.82 * pitch) / scale} height={DISK.height / scale} />
        </At>
      ))}
    </Server>
  );
}

/** The QDevice between two servers, and the arrow of the replication between their disks. */
function DualNodeLinks() {
  const [left, right] = [SERVER.width, SERVER.width + GAPS['dual-node']];
  return (
    <>
      <Cable
        route={[
          { x: left, y: 62 },
          { x: right, y: 62 },
        ]}
        weight={4}
      />
      <QDevice x={(left + right) / 2} y={62} scale={1.2} />
      <g fill="none" stroke="var(--data-sector)" stroke-width={5}>
        <path d={`M${left + 10} 134H${right - 10}`} stroke-dasharray="8 11" />
        <path d={`M${right - 20} 123l12 11l-12 11`} />
      </g>
    </>
  );
}

interface Props {
  readonly architecture: Architecture;
  /** The number of disks in each server. */
  readonly disks?: number;
}

/**
 * Draws the architecture. The picture is hidden from assistive technology, because the text beside it has the same
 * information.
 */
export const ArchitecturePicture = memoized(({ architecture, disks = 2 }: Props) => {
  const count = NODES[architecture];
  const step = SERVER.width + GAPS[architecture];
  const width = (count - 1) * step + SERVER.width;
  const viewBox = `${-MARGIN} -2 ${width + 2 * MARGIN} ${SERVER.height + 2 * MARGIN}`;
  return (
    <svg class="draw-architecture" viewBox={viewBox} aria-hidden="true">
      {Array.from({ length: count }, (_, at) => (
        <Node key={at} x={at * step} hasShop={at === 0} disks={Math.min(disks, DISK.most)} />
      ))}
      {architecture === 'dual-node' && <DualNodeLinks />}
      {architecture === 'ceph' && (
        <rect data-shape="storage" x={-4} y={DISK.y - 6} width={width + 8} height={50} rx={12} />
      )}
    </svg>
  );
});
