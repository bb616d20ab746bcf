/** `pvesm apiinfo`: prints the version of the storage plugin API. */
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { syncProgram } from '../../sync-program.ts';

/** Each Proxmox VE release with the API version that it introduced, newest first. */
const VERSIONS = [
  ['9.2', 15],
  ['9.1', 13],
  ['9', 12],
  ['8.4', 11],
  ['7', 10],
] as const;
/** The oldest API version whose plugins still work. */
const OLDEST = 9;

export const apiCommand: CommandDeclaration = {
  words: ['apiinfo'],
  implementedBy: 'PVE::CLI::pvesm',
  arguments: [],
  options: [],
  description:
    'Show the version of the storage plugin API (APIVER) and how many older versions it supports (APIAGE).',
  run: ({ ctx, host, out }) =>
    syncProgram(() => {
      const os = ctx.world.os[host];
      const version = VERSIONS.find(([since]) => isPveAtLeast(os, since))?.[1] ?? OLDEST;
      out(`APIVER ${version}\nAPIAGE ${version - OLDEST}\n`);
      return 0;
    }),
};
