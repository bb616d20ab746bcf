/** Keeps `-f`, which also overwrites disks that are in use, out of the commands for copying wherever ZFS allows that. */
import { isAtLeast } from '../../../simulator/zfs/features.ts';
import type { OpenZfsVersion } from '../../../simulator/zfs/types.ts';

const ALLOW_MISMATCH = '--allow-replication-mismatch';

/**
 * The models force a command only to mix redundancy or disk sizes. `zpool add` has an option for just that since
 * OpenZFS 2.2.4, and `zpool create` has none.
 */
export const withLeastForce = (command: string, version: OpenZfsVersion): string =>
  isAtLeast(version, '2.2') ? command.replace(/^zpool add -f /, `zpool add ${ALLOW_MISMATCH} `) : command;

/** The start of a command, for each way of turning off checks. */
const OVERRIDES = [
  ['create', 'zpool create -f '],
  ['add', 'zpool add -f '],
  ['mismatch', `zpool add ${ALLOW_MISMATCH} `],
] as const;

/** The ways in which these commands turn off checks. */
export const overridesIn = (commands: readonly string[]): (typeof OVERRIDES)[number][0][] =>
  OVERRIDES.filter(([, start]) => commands.some((command) => command.startsWith(start))).map(
    ([kind]) => kind,
  );
