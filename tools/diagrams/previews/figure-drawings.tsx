/** The previews that show a frame of a page's best figure. Their alt texts are in `link-preview.*.json`. */
import type { Lang } from '#i18n/language.ts';
import { HA_TIMEOUTS } from '#site/figures/worked/failover-plan.ts';
import type { Preview } from '#site/page/link-preview.ts';
import { FIGURES as architecture } from '#widgets/figures/architecture/ArchitectureFigures.tsx';
import { FIGURES as availability } from '#widgets/figures/availability/AvailabilityFigures.tsx';
import { FIGURES as ceph } from '#widgets/figures/ceph/CephFigures.tsx';
import { FIGURES as cluster } from '#widgets/figures/cluster/ClusterFigures.tsx';
import { FIGURES as dualNode } from '#widgets/figures/dual-node/DualNodeFigures.tsx';
import { FIGURES as failover } from '#widgets/figures/failover/FailoverFigures.tsx';
import { FIGURES as ha } from '#widgets/figures/ha/HaFigures.tsx';
import { FIGURES as migration } from '#widgets/figures/migration/MigrationFigures.tsx';
import { FIGURES as limit } from '#widgets/figures/pool/LimitFigures.tsx';
import { FIGURES as pool } from '#widgets/figures/pool/PoolFigures.tsx';
import { FIGURES as quorum } from '#widgets/figures/quorum/QuorumFigures.tsx';
import { FIGURES as checksum } from '#widgets/figures/raid-and-checksum/ChecksumFigures.tsx';
import { FIGURES as raid } from '#widgets/figures/raid-and-checksum/RaidFigures.tsx';
import { FIGURES as replication } from '#widgets/figures/replication/ReplicationFigures.tsx';
import { FIGURES as snapshot } from '#widgets/figures/snapshot/SnapshotFigures.tsx';
import { Picture } from '#widgets/ui/drawings/cast/Picture.tsx';
import { type Figures, figureNamed, WIDTHS } from '#widgets/ui/live-figure/figure.ts';

/** By the page's slug: the figure's topic and view, and which of its stills to show, counted from 1. */
export const FIGURE_PREVIEWS = {
  tour: [quorum, 'silence', 2],
  'clustering/what-a-cluster-is': [cluster, 'configuration', 2],
  'clustering/live-migration': [migration, 'copy', 1],
  'clustering/quorum': [quorum, 'silence', 2],
  'availability/formula': [availability, 'offers', 3],
  'availability/table': [availability, 'nines', 2],
  'stages/three-stages': [architecture, 'comparison', 2],
  'raid/silent-corruption': [raid, 'flipped-bit', 1],
  'zfs/basics': [pool, 'pool', 2],
  'zfs/checksums': [checksum, 'detect', 1],
  'zfs/snapshots': [snapshot, 'snapshot', 1],
  'zfs-limits/growing': [limit, 'grow', 3],
  'dual-node/architecture': [dualNode, 'nodes', 2],
  'dual-node/networks': [dualNode, 'networks', 1],
  'dual-node/replication': [replication, 'crash', 2],
  'dual-node/qdevice': [quorum, 'qdevice', 4],
  'dual-node/configuring-ha': [ha, 'resource', 2],
  'live-demo/failure': [failover, 'phases', 3],
  'ceph/zfs-or-ceph': [ceph, 'write', 2],
} as const satisfies Partial<Record<Preview, readonly [Figures, view: string, still: number]>>;

export type FigurePreview = keyof typeof FIGURE_PREVIEWS;

/** The frame's picture, and its sentence. */
export function figureDrawing(preview: FigurePreview, lang: Lang) {
  const [figures, view, still] = FIGURE_PREVIEWS[preview];
  const figure = figureNamed(figures, view);
  const moment = figure.stills[still - 1];
  if (!moment)
    throw new Error(
      `The preview of ${preview} asks for still ${still}, but "${view}" has ${figure.stills.length}.`,
    );
  const { picture, result } = figure.frame({ ...moment, lang, layout: 'narrow', timeouts: HA_TIMEOUTS });
  return {
    line: result,
    drawing: (
      <Picture width={WIDTHS.narrow} height={figure.heights.narrow}>
        {picture}
      </Picture>
    ),
  };
}
