import type { PveRelease } from '../os/pve-releases.ts';

/**
 * The release of a Start, host or scenario name that names none. Links, runs, hand-ins and exercises omit it, so it
 * never changes, even when a newer release is added.
 */
export const DEFAULT_RELEASE = '9.2';

/** What a file or link may call a release. `9.1` is the former name of `9.2`. */
export type ReleaseName = PveRelease | '9.1';

/**
 * The release that runs for a name. Call it when a cluster is built, not when a file is read:
 * the ids of assignments and shared exercises are hashes over the name as written.
 */
export function migrateRelease(name: ReleaseName = DEFAULT_RELEASE): PveRelease {
  return name === '9.1' ? '9.2' : name;
}
