/** References to a guest in the HA and storage replication configurations. Either one blocks destroying the guest. */
import type { GuestKind } from '#simulator/guests/kinds.ts';
import { jobsOf, writeJobs } from '#simulator/replication/jobs.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process } from '../../types.ts';
import { withHaLock } from '../ha-manager/ha-lock.ts';
import { removeResource } from '../ha-manager/remove-resource.ts';
import { isHaConfigured } from './guest-helpers.ts';

/**
 * Checks that nothing blocks destroying the guest.
 * @throws PveError if an HA resource or a replication job refers to it
 */
export function requireUnreferenced(process: Process, kind: GuestKind, vmid: string): void {
  if (isHaConfigured(process, kind, vmid)) {
    fail(`unable to remove ${kind.noun} ${vmid} - used in HA resources and purge parameter not set.`);
  }
  const job = jobsOf(process.ctx.world, process.host).find(({ guest }) => guest === vmid);
  if (job) fail(`There is a replication job '${job.id}' for guest '${vmid}' - Please remove that first.`);
}

/** Removes the guest's replication jobs and HA resource. */
export function purgeReferences(process: Process, kind: GuestKind, vmid: string): void {
  const { ctx, host, out } = process;
  out(`purging ${kind.noun} ${vmid} from related configurations..\n`);
  const jobs = jobsOf(ctx.world, host);
  const others = jobs.filter(({ guest }) => guest !== vmid);
  if (others.length < jobs.length) writeJobs(ctx, host, others);
  if (!isHaConfigured(process, kind, vmid)) return;
  withHaLock(process, undefined, () => removeResource(process, `${kind.service}:${vmid}`, true));
  out(`NOTE: removed ${kind.noun} ${vmid} from HA resource configuration.\n`);
}
