/** A small diagram of an architecture: boxes are nodes, bars are disks and a dashed arrow is replication. */
import type { Architecture } from '../../../course/worlds/architectures.ts';
import './architecture.css';

const NODES: Readonly<Record<Architecture, number>> = { 'single-node': 1, 'dual-node': 2, ceph: 3 };
const NODE_WIDTH = 40;

interface Props {
  readonly architecture: Architecture;
  /** The number of available servers. Missing ones are drawn dashed, and Ceph uses them all. */
  readonly servers?: number;
}

/**
 * Draws the architecture. The picture is hidden from assistive technology, because the text beside it has the same
 * information.
 */
export function ArchitecturePicture({ architecture, servers = NODES[architecture] }: Props) {
  const count = Math.max(NODES[architecture], architecture === 'ceph' ? servers : 0);
  const step = architecture === 'dual-node' ? 80 : 48;
  const width = (count - 1) * step + NODE_WIDTH;
  return (
    <svg class="draw-architecture" viewBox={`-2 -2 ${width + 4} 64`} aria-hidden="true">
      {Array.from({ length: count }, (_, at) => (
        <g key={at} transform={`translate(${at * step} 0)`} data-missing={at >= servers}>
          <rect width={NODE_WIDTH} height="60" rx="6" />
          {at < servers && <path data-shape="disks" d="M6 51h12m4 0h12" />}
          {at === 0 && <rect data-shape="guest" x="6" y="10" width="28" height="12" rx="6" />}
        </g>
      ))}
      {architecture === 'dual-node' && (
        <>
          <path data-shape="replication" d="M42 51 H76 M71 47 L77 51 L71 55" />
          <path d="M60 4 L70 14 L60 24 L50 14 Z" />
        </>
      )}
      {architecture === 'ceph' && <path d={`M6 43 H${width - 6}`} />}
    </svg>
  );
}
