import type { PveRelease } from '../os/pve-releases.ts';

export const NEWEST_RELEASE = '9.2';

/** What a file or link may call a release. `9.1` is the former name of the newest. */
export type ReleaseName = PveRelease | '9.1';

/**
 * The release that runs for a name, by default the newest. Call it when a cluster is built, not when a file is read:
 * the ids of assignments and shared exercises are hashes over the name as written.
 */
export function migrateRelease(name: ReleaseName = NEWEST_RELEASE): PveRelease {
  return name === '9.1' ? '9.2' : name;
}
