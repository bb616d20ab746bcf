/** Replication jobs: `/etc/pve/replication.cfg`. */

import { memoize } from '../kernel/memoize.ts';
import type { Context } from '../kernel/types.ts';
import { runningPmxcfs } from '../pmxcfs/cluster-status.ts';
import { entryAt } from '../pmxcfs/database.ts';
import { commitFile } from '../pmxcfs/replicate.ts';
import { formatSections, readSections } from '../pmxcfs/section-config.ts';
import { isOn } from '../settings/values.ts';
import type { ReplicationJob, ReplicationWorld } from './types.ts';

/** The file's path, relative to `/etc/pve`. */
export const REPLICATION_CFG = 'replication.cfg';
export const DEFAULT_SCHEDULE = '*/15';

const JOB_ID = /^([1-9][0-9]{2,8})-(\d{1,9})$/;

function optional<K extends string>(key: K, value: string | undefined): { readonly [P in K]?: string } {
  const members: { [P in K]?: string } = {};
  if (value !== undefined) members[key] = value;
  return members;
}

/** Parses the file into jobs, sorted by id. */
const readJobs = memoize((text): readonly ReplicationJob[] =>
  readSections(text)
    .flatMap(({ type, id, properties }): ReplicationJob[] => {
      const [, guest] = JOB_ID.exec(id) ?? [];
      const { target, schedule, rate, comment, source, remove_job: removal } = properties;
      if (type !== 'local' || guest === undefined || target === undefined) return [];
      return [
        {
          id,
          guest,
          target,
          isDisabled: isOn(properties.disable),
          ...optional('source', source),
          ...optional('schedule', schedule),
          ...optional('rate', rate),
          ...optional('comment', comment),
          ...(removal === 'local' || removal === 'full' ? { removal } : {}),
        },
      ];
    })
    .sort((a, b) => (a.id < b.id ? -1 : 1)),
);

/** Formats jobs: `comment` and `disable` first, then the required `target`, then the other options alphabetically. */
function formatJobs(jobs: readonly ReplicationJob[]): string {
  return formatSections(
    jobs.map(({ id, target, isDisabled, comment, rate, removal, schedule, source }) => ({
      type: 'local',
      id,
      properties: {
        ...optional('comment', comment),
        ...(isDisabled ? { disable: '' } : {}),
        target,
        ...optional('rate', rate),
        ...optional('remove_job', removal),
        ...optional('schedule', schedule),
        ...optional('source', source),
      },
    })),
  );
}

/** All jobs of the cluster as this host knows them, by id. */
export function jobsOf(world: ReplicationWorld, host: string): readonly ReplicationJob[] {
  return runningPmxcfs(world, host) ? storedJobsOf(world, host) : [];
}

/** Like `jobsOf`, but reads the host's stored database, so it also works while the host is off. */
export function storedJobsOf(world: ReplicationWorld, host: string): readonly ReplicationJob[] {
  const entry = entryAt(world.pmxcfs.hosts[host]?.database, REPLICATION_CFG);
  return entry?.kind === 'file' ? readJobs(entry.content) : [];
}

export function findJob(world: ReplicationWorld, host: string, id: string): ReplicationJob | undefined {
  return jobsOf(world, host).find((job) => job.id === id);
}

/** Writes the jobs to `replication.cfg`. The host must be able to write to /etc/pve. */
export function writeJobs<W extends ReplicationWorld>(
  ctx: Context<W>,
  host: string,
  jobs: readonly ReplicationJob[],
): void {
  const text = formatJobs(jobs);
  commitFile(ctx, host, REPLICATION_CFG, text, text);
}

/**
 * Updates a guest's jobs after it has moved to `node`: all get it as their source, and the job that targeted it now
 * targets `formerNode` (`switch_replication_job_target`). Writes nothing if they are up to date.
 */
export function switchJobTargets<W extends ReplicationWorld>(
  ctx: Context<W>,
  host: string,
  guest: string,
  node: string,
  formerNode: string,
): void {
  const jobs = jobsOf(ctx.world, host);
  const isUpToDate = (job: ReplicationJob) =>
    job.guest !== guest || (job.source === node && job.target !== node);
  if (jobs.every(isUpToDate)) return;
  writeJobs(
    ctx,
    host,
    jobs.map((job) =>
      job.guest === guest
        ? { ...job, source: node, target: job.target === node ? formerNode : job.target }
        : job,
    ),
  );
}
