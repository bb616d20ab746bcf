/** `pveceph pool ls`. */
import { minPgCount, optimalPgCount } from '#simulator/ceph/autoscale.ts';
import { availableBytes, usedBytes } from '#simulator/ceph/space.ts';
import type { CephCluster, Pool } from '#simulator/ceph/types.ts';
import {
  type ApiObject,
  bytes,
  integer,
  number,
  optional,
  type Properties,
  text,
  titled,
} from '../../api/schema.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError } from '../../pve-cli/errors.ts';
import { printResult } from '../../pve-cli/print-result.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requireCeph, requireMonitors } from './preconditions.ts';

/** The columns of the pool table, in display order. */
const PROPERTIES: Properties = {
  pool_name: titled('Name', text),
  size: titled('Size', integer),
  min_size: titled('Min Size', integer),
  pg_num: titled('PG Num', integer),
  pg_num_min: titled('min. PG Num', optional(integer)),
  pg_num_final: titled('Optimal PG Num', optional(integer)),
  pg_autoscale_mode: titled('PG Autoscale Mode', optional(text)),
  target_size: titled('PG Autoscale Target Size', optional(integer)),
  target_size_ratio: titled('PG Autoscale Target Ratio', optional(number)),
  crush_rule_name: titled('Crush Rule Name', text),
  percent_used: titled('%-Used', number),
  bytes_used: titled('Used', bytes),
};

function rowOf(cluster: CephCluster, pool: Pool, nowMs: number): ApiObject {
  const { name, size, minSize, pgCount, autoscale, storedBytes } = pool;
  const wholeBytes = storedBytes + availableBytes(cluster, pool);
  return {
    pool_name: name,
    size,
    min_size: minSize,
    pg_num: pgCount,
    pg_num_min: minPgCount(cluster, pool),
    pg_num_final: optimalPgCount(cluster, pool),
    pg_autoscale_mode: autoscale,
    crush_rule_name: 'replicated_rule',
    percent_used: wholeBytes === 0 ? 0 : storedBytes / wholeBytes,
    bytes_used: Math.round(usedBytes(cluster, nowMs, pool)),
  };
}

function* list(process: Process, parameters: Parameters): ProgramRun {
  const cluster = requireCeph(process);
  yield* requireMonitors(process);
  const rows = cluster.pools.map((pool) => rowOf(cluster, pool, process.ctx.nowMs));
  return printResult(process, parameters, { kind: 'list', properties: PROPERTIES }, rows, {
    columns: Object.keys(PROPERTIES),
  });
}

export const listPoolsCommand: CommandDeclaration = {
  words: ['pool', 'ls'],
  implementedBy: 'PVE::API2::Ceph::Pool',
  arguments: [],
  options: [],
  hasFormatOptions: true,
  description: 'List the Ceph pools with their settings and usage.',
  run: (process, parameters) => catchPveError(process, () => list(process, parameters)),
};
