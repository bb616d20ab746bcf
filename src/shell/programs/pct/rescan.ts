/** `pct rescan`: reconciles container configurations with the volumes on the storages. */
import type { GuestConfig } from '#simulator/guests/config.ts';
import { attachedDisks, formatDiskEntry } from '#simulator/guests/disks.ts';
import { CT } from '#simulator/guests/kinds.ts';
import { formatSize } from '#simulator/settings/values.ts';
import type { Volume } from '#simulator/storage/types.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError } from '../../pve-cli/errors.ts';
import { vmidArgument } from '../guest/guest-helpers.ts';
import { rescanGuests, withUnreferenced } from '../guest/rescan.ts';

/** Updates the configuration to match the storages: adds unreferenced volumes and corrects sizes. */
function update(config: GuestConfig, volumes: readonly Volume[], log: (line: string) => void): GuestConfig {
  let next = withUnreferenced(config, volumes, (id, key) =>
    log(`add unreferenced volume '${id}' as '${key}' to config.`),
  );
  for (const disk of attachedDisks(config)) {
    const volume = volumes.find(({ id }) => id === disk.volume);
    const size = formatSize(volume?.sizeBytes ?? 0);
    if (size === disk.options.size) continue;
    log(`updated volume size of '${disk.volume}' in config.`);
    next = { ...next, [disk.key]: formatDiskEntry({ ...disk, options: { ...disk.options, size } }) };
  }
  return next;
}

const prefix = (vmid: string) => `CT ${vmid}: `;

export const rescanCommand: CommandDeclaration = {
  words: ['rescan'],
  implementedBy: 'PVE::CLI::pct',
  arguments: [],
  options: [
    { name: 'dryrun', type: 'boolean', description: 'Show what would change, without changing anything.' },
    { ...vmidArgument(CT), description: 'Rescan only the volumes of the container with this ID.' },
  ],
  description:
    'Scan the storages, update the disk sizes of containers and add unreferenced volumes as unused disks.',
  run: (process, parameters) =>
    catchPveError(process, () =>
      rescanGuests(process, parameters, { kind: CT, content: 'rootdir', update, prefix }),
    ),
};
