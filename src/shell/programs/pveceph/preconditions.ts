/** Precondition checks and options shared by the `pveceph` commands. */
import { cephClusterOf } from '#simulator/ceph/config.ts';
import type { CephCluster } from '#simulator/ceph/types.ts';
import type { ParameterDeclaration } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process, Resume, Wait } from '../../types.ts';
import { connect } from '../ceph/connect.ts';

/** The argument and option values of a command, keyed by parameter name. */
export type Values = Readonly<Record<string, string>>;

export function requireCephInstalled({ ctx, host }: Process): void {
  if (ctx.world.os[host]?.packages['ceph-mon'] === undefined) fail('binary not installed: /usr/bin/ceph-mon');
}

/**
 * Returns the node's Ceph cluster.
 * @throws PveError if Ceph is not installed or not initialised
 */
export function requireCeph(process: Process): CephCluster {
  requireCephInstalled(process);
  const { ctx, host } = process;
  return (
    cephClusterOf(ctx.world, host) ??
    fail("pveceph configuration not initialized - missing '/etc/pve/ceph.conf', missing '/etc/pve/ceph'")
  );
}

/** Timeout for reaching the monitors in the Perl bindings of librados (`$rados_default_timeout`). */
export const RADOS_TIMEOUT_MS = 5000;
/** The longer timeout used by task workers (`long_rados_timeout`). */
export const WORKER_TIMEOUT_MS = 60_000;

/**
 * Waits for a monitor quorum.
 * @throws PveError on timeout
 */
export function* requireMonitors(
  process: Process,
  timeoutMs = RADOS_TIMEOUT_MS,
): Generator<Wait, void, Resume> {
  if ((yield* connect(process, timeoutMs)) === undefined) fail('got timeout');
}

const copies = { type: 'integer', minimum: 1, maximum: 7 } as const;
export const replicaOptions: readonly ParameterDeclaration[] = [
  {
    ...copies,
    name: 'min_size',
    description: 'Minimum number of copies that must be available for the pool to allow reads and writes.',
  },
  { ...copies, name: 'size', description: 'Number of copies that a pool keeps of each object.' },
];

/** A valid name of a pool or file system. */
export const CEPH_NAME = /^[^:/\s]+$/;
