/** `pvesm extractconfig`: prints the guest configuration stored in a backup. */
import { readBackup } from '#simulator/guests/backup.ts';
import { formatGuestConfigFile } from '#simulator/guests/config-text.ts';
import { findVolume } from '#simulator/storage/volumes.ts';
import { readFile } from '../../files.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process } from '../../types.ts';
import { volumeArgument } from './arguments.ts';

/** The `#qmdump#map` lines. They record each disk's source storage, which a restore uses by default. */
function mapLines(volumes: readonly { readonly key: string; readonly volume: string }[]): string {
  return volumes
    .map(({ key, volume }) => `#qmdump#map:${key}:drive-${key}:${volume.replace(/:.*/, '')}:raw:\n`)
    .join('');
}

function show(process: Process, id: string): number {
  const found = valueOrFail(findVolume(process.ctx.world, process.host, id));
  const file = readFile(process, found.path);
  const backup = file.ok ? readBackup(file.value) : undefined;
  if (!backup) return fail(`ERROR: couldn't determine archive info from '${id}'`);
  const { type, config, volumes } = backup;
  const text =
    formatGuestConfigFile(type, { config, snapshots: {} }) + (type === 'qemu' ? mapLines(volumes) : '');
  process.out(`${text}\n`);
  return 0;
}

export const extractConfigCommand: CommandDeclaration = {
  words: ['extractconfig'],
  implementedBy: 'PVE::CLI::pvesm',
  arguments: [volumeArgument],
  options: [],
  description: 'Show the guest configuration that is stored in a backup.',
  run: (process, { text: { volume = '' } }) =>
    catchPveError(process, () => syncProgram(() => show(process, volume))),
};
