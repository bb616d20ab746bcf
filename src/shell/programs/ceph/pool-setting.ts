/** Validates and applies a pool setting as the Ceph monitors do. */
import { defaultMinSize } from '#simulator/ceph/config.ts';
import { changePool } from '#simulator/ceph/settings.ts';
import type {
  AutoscaleMode,
  CephCluster,
  Pool,
  PoolApplication,
  PoolSettings,
} from '#simulator/ceph/types.ts';
import type { Process } from '../../types.ts';

/** An errno name and its message. */
export interface Refusal {
  readonly code: 'EINVAL' | 'EPERM';
  readonly text: string;
}

export const MODES: readonly AutoscaleMode[] = ['off', 'on', 'warn'];
export const APPLICATIONS: readonly PoolApplication[] = ['cephfs', 'rbd', 'rgw'];

function refusalOf(pool: Pool, key: string, text: string): Refusal | undefined {
  const value = Number(text);
  if (key === 'size') {
    if (value < 1 || value > 10) return { code: 'EINVAL', text: 'pool size must be between 1 and 10' };
    if (value === 1) return { code: 'EPERM', text: 'configuring pool size as 1 is disabled by default.' };
  }
  if (key === 'min_size' && (value < 1 || value > pool.size)) {
    const range = `pool min_size must be between 1 and size, which is set to ${pool.size}`;
    return { code: 'EINVAL', text: range };
  }
  if (key === 'application' && text !== pool.application) {
    const question = `Are you SURE? Pool '${pool.name}' already has an enabled application`;
    return { code: 'EPERM', text: `${question}; pass --yes-i-really-mean-it to proceed anyway` };
  }
  return undefined;
}

function changeOf({ ctx, host }: Process, key: string, text: string): Partial<PoolSettings> {
  const value = Number(text);
  if (key === 'size') return { size: value, minSize: defaultMinSize(ctx.world, host, value) };
  if (key === 'min_size') return { minSize: value };
  if (key === 'pg_num') return { pgCount: value };
  const autoscale = MODES.find((mode) => mode === text);
  if (autoscale) return { autoscale };
  const application = APPLICATIONS.find((other) => other === text);
  return application ? { application } : {};
}

/** Applies a setting or returns a refusal. A new `size` also resets `min_size` to its default. */
export function applySetting(
  process: Process,
  cluster: CephCluster,
  pool: Pool,
  key: string,
  text: string,
): Refusal | undefined {
  const refusal = refusalOf(pool, key, text);
  if (refusal) return refusal;
  changePool(process.ctx, cluster, pool.name, changeOf(process, key, text));
  return undefined;
}
