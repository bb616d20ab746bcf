/** `pveceph pool get`. */
import { optimalPgCount } from '#simulator/ceph/autoscale.ts';
import { availableBytes, usedBytes } from '#simulator/ceph/space.ts';
import type { CephCluster, Pool } from '#simulator/ceph/types.ts';
import type { ApiObject } from '../../api/schema.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError } from '../../pve-cli/errors.ts';
import { printResult } from '../../pve-cli/print-result.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requirePool } from './pool-change.ts';
import { requireCeph, requireMonitors } from './preconditions.ts';

/** Properties that cannot be changed in the simulator, with a new pool's defaults. */
const FIXED = {
  crush_rule: 'replicated_rule',
  fast_read: 0,
  hashpspool: 1,
  'nodeep-scrub': 0,
  nodelete: 0,
  nopgchange: 0,
  noscrub: 0,
  nosizechange: 0,
  use_gmt_hitset: 1,
  write_fadvise_dontneed: 0,
} as const;

function statisticsOf(cluster: CephCluster, pool: Pool, nowMs: number): ApiObject {
  const { objects, storedBytes } = pool;
  const left = availableBytes(cluster, pool);
  return {
    application_list: [pool.application],
    autoscale_status: { pg_num_final: optimalPgCount(cluster, pool), pool_name: pool.name },
    statistics: {
      bytes_used: Math.round(usedBytes(cluster, nowMs, pool)),
      max_avail: left,
      objects,
      percent_used: storedBytes / Math.max(1, storedBytes + left),
      stored: storedBytes,
    },
  };
}

function* get(process: Process, parameters: Parameters): ProgramRun {
  const { name = '', verbose } = parameters.text;
  const cluster = requireCeph(process);
  yield* requireMonitors(process);
  const pool = requirePool(cluster, name);
  const row = {
    ...FIXED,
    application: pool.application,
    id: pool.id,
    min_size: pool.minSize,
    name,
    pg_autoscale_mode: pool.autoscale,
    pg_num: pool.pgCount,
    pgp_num: pool.pgCount,
    size: pool.size,
    ...(verbose === '1' ? statisticsOf(cluster, pool, process.ctx.nowMs) : {}),
  };
  return printResult(process, parameters, { kind: 'object', properties: {} }, row);
}

export const getPoolCommand: CommandDeclaration = {
  words: ['pool', 'get'],
  implementedBy: 'PVE::API2::Ceph::Pool',
  arguments: [{ name: 'name', type: 'string', description: 'Name of the Ceph pool.' }],
  options: [{ name: 'verbose', type: 'boolean', description: "Also show the pool's usage statistics." }],
  hasFormatOptions: true,
  description: 'Show the settings of a Ceph pool.',
  run: (process, parameters) => catchPveError(process, () => get(process, parameters)),
};
