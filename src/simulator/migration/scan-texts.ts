/** The log lines and errors of a migration's volume scan. */
import type { GuestKind } from '../guests/kinds.ts';
import { storageRefusalText } from '../storage/texts.ts';
import type { ReleaseVariants } from './release-texts.ts';
import type { ScanProblem, VolumeProblem } from './scan.ts';
import type { LocalVolume } from './types.ts';

const SCAN_FAILED = 'Problem found while scanning volumes';

/** The "found local disk …" log line for a volume. */
export function foundLine({ reasons }: ReleaseVariants, { noun }: GuestKind, disk: LocalVolume): string {
  const { volume, use, isReplicated } = disk;
  if (noun === 'CT')
    return `found local volume '${volume}' (${use === 'snapshot' ? reasons.snapshot : 'in current VM config'})`;
  if (volume.startsWith('/')) return `found local disk '${volume}'`;
  const type = use === 'generated' ? use : `local${isReplicated ? ', replicated' : ''}`;
  return `found ${type} disk '${volume}' (${reasons[use]})`;
}

function reasonText({ noun }: GuestKind, problem: VolumeProblem): string {
  switch (problem.rule) {
    case 'migration.local-path':
      return 'local file/device';
    case 'migration.local-cdrom':
      return 'local cdrom image';
    case 'migration.needs-option':
      return "can't live migrate attached local disks without with-local-disks option";
    case 'migration.has-clones':
      return 'referenced by linked clone(s)';
    case 'migration.cdrom-drive': {
      const names = problem.snapshots.join(', ');
      return `can't migrate local cdrom drive${names && ` (referenced in snapshot - ${names})`}`;
    }
    case 'migration.storage':
      return storageRefusalText(problem.refusal);
    case 'migration.other-owner':
      return noun === 'VM'
        ? `owned by other VM (owner = VM ${problem.owner})`
        : `owned by other guest (owner = ${problem.owner})`;
    case 'migration.snapshot':
      return `online storage migration not possible if ${problem.minds === 'snapshots' ? '' : 'non-replicated '}snapshot exists`;
    case 'migration.linked-clone':
      return `clone of '${problem.base}'`;
  }
}

function problemText(kind: GuestKind, problem: ScanProblem): string {
  const { rule, volume } = problem;
  const reason = reasonText(kind, problem);
  if (kind.noun === 'CT') return `can't migrate local volume '${volume}': ${reason}`;
  if (rule === 'migration.cdrom-drive') return reason;
  return rule === 'migration.linked-clone'
    ? `can't migrate '${volume}' as it's a ${reason}`
    : `can't migrate local disk '${volume}': ${reason}`;
}

/**
 * Returns the log lines for a failed scan and the error that ends the task. For a VM, a linked clone is reported only
 * if there is no other problem.
 */
export function scanFailure(
  kind: GuestKind,
  problems: readonly ScanProblem[],
): { readonly log: readonly string[]; readonly error: string } {
  const texts = (of: readonly ScanProblem[]) => of.map((problem) => problemText(kind, problem));
  if (kind.noun === 'CT') return { log: texts(problems), error: "can't migrate CT - check log" };
  const log = texts(problems.filter(({ rule }) => rule !== 'migration.linked-clone').toSorted(drivesLast));
  const [cause] = log.length > 0 ? ["can't migrate VM - check log"] : texts(problems);
  return { log, error: `${SCAN_FAILED} - ${cause}` };
}

function drivesLast(a: ScanProblem, b: ScanProblem): number {
  return Number(a.rule === 'migration.cdrom-drive') - Number(b.rule === 'migration.cdrom-drive');
}
