/**
 * The links that open a pasted pool in the capacity calculator and in the pool tool. They are made from what the pool
 * tool's own reader finds in the text, so a pool that it would refuse gets none. They hold no real names.
 */

import { gameAdapter } from '#course/models/expand-pool/adapter.ts';
import { mayBoot } from '#course/models/expand-pool/boot-pool.ts';
import type { OwnPool } from '#course/models/expand-pool/own-pool.ts';
import { anonymised } from '#course/models/expand-pool/real-names.ts';
import { diskSizeRange } from '#course/models/pool-setup/design.ts';
import type { Cluster } from '#my-cluster/assumptions.ts';
import type { Pool } from '#my-cluster/inventory.ts';
import { type PoolReading, type ReadPool, readPools, unsizedVdevs } from '#my-cluster/pasted-pools.ts';
import { setupOfShown } from '#my-cluster/pool-text/setup.ts';
import { safeName } from '#my-cluster/resolve/names.ts';
import { formatFragment, fragmentTo, parseFragment, withChecksum, withPart } from '../../authoring.ts';
import { type Settings, TOOL_ID, toolCodec } from '../../explorables/zfs/expand-pool/settings.ts';
import { encodePool, POOL_FRAGMENT_KEY } from '../../explorables/zfs/pool-setup/pool-link.ts';

export interface PoolFragments {
  readonly calculator: string;
  readonly expand: string;
}

/** Gives `diskGb` to the disks whose size the text lacks, and marks that as assumed. */
function sizedSetup(pool: ReadPool, diskGb: number): OwnPool {
  const unsized = unsizedVdevs(pool);
  if (unsized.length === 0) return pool.setup;
  const size = Math.max(diskSizeRange.minimum, diskGb * 1e9);
  const setup = setupOfShown(
    pool.shown,
    pool.shown.vdevs.map((_, at) => (unsized.includes(at) ? size : undefined)),
  );
  return { ...setup, facts: { ...setup.facts, sizes: 'assumed' } };
}

function fragmentsOf(pool: ReadPool, diskGb: number): PoolFragments {
  const setup = sizedSetup(pool, diskGb);
  const isBootPool = mayBoot(pool);
  const names = anonymised(pool.names, isBootPool);
  const settings: Settings = { level: 'free', version: '2.4', moves: [], setup, names };
  const expand = fragmentTo(TOOL_ID, toolCodec(TOOL_ID, settings).encode(settings));
  const shared = withChecksum(encodePool({ ...gameAdapter.toPool(settings), mayBoot: isBootPool }));
  // The calculator passes the pool tool's settings on for as long as the pool is unchanged.
  return { expand, calculator: formatFragment(withPart(parseFragment(expand), POOL_FRAGMENT_KEY, shared)) };
}

/** The fragments for each of the cluster's pools that the pool tool accepts. `source` is the pasted text. */
export function poolFragments(source: string, { inventory, assumptions }: Cluster): Map<Pool, PoolFragments> {
  const readings = readPools(source);
  if (readings === 'too-long') return new Map();
  const { nodes, pools } = inventory;
  // As in the report, output that names no known node counts for the first one.
  const nodeOf = ({ host }: PoolReading): string | undefined =>
    (nodes.find(({ name }) => host && name === safeName('host', host.split('.')[0] ?? '')) ?? nodes[0])?.name;
  return new Map(
    pools.flatMap((pool) => {
      const [reading, namesake] = readings.filter(
        (one) => safeName('pool', one.name) === pool.name && nodeOf(one) === pool.node,
      );
      const isAccepted = !pool.assumed && reading && !namesake && 'setup' in reading;
      return isAccepted ? [[pool, fragmentsOf(reading, assumptions.diskGb)] as const] : [];
    }),
  );
}
