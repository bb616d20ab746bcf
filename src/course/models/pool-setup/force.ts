/** Replaces `-f` in the suggested `zpool` commands with a narrower option, because `-f` also overwrites disks in use. */
import { isAtLeast } from '#simulator/zfs/features.ts';
import type { OpenZfsVersion } from '#simulator/zfs/types.ts';

const ALLOW_MISMATCH = '--allow-replication-mismatch';

/** `-f` is needed only to mix redundancy or disk sizes. Only `zpool add` has an option for that, since OpenZFS 2.2.4. */
export const withLeastForce = (command: string, version: OpenZfsVersion): string =>
  isAtLeast(version, '2.2') ? command.replace(/^zpool add -f /, `zpool add ${ALLOW_MISMATCH} `) : command;

/** The command prefixes that turn off safety checks, each with its id. */
const OVERRIDES = [
  ['create', 'zpool create -f '],
  ['add', 'zpool add -f '],
  ['mismatch', `zpool add ${ALLOW_MISMATCH} `],
] as const;

/** The ids of the overrides that these commands use. */
export const overridesIn = (commands: readonly string[]): (typeof OVERRIDES)[number][0][] =>
  OVERRIDES.filter(([, start]) => commands.some((command) => command.startsWith(start))).map(
    ([kind]) => kind,
  );
