/** `pvesm list`: the volumes on a storage. */
import type { Volume } from '#simulator/storage/types.ts';
import { listVolumes } from '#simulator/storage/volumes.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError } from '../../pve-cli/errors.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import { VOLUME_FILTERS } from '../../pve-cli/volume-filters.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process } from '../../types.ts';
import { requireStorage, storageArgument } from './arguments.ts';

/** Lists guest volumes first, then the other volumes sorted by format and without a VMID. */
function formatVolumes(volumes: readonly Volume[]): string {
  const idWidth = Math.max(0, ...volumes.map(({ id }) => id.length));
  const sizeWidth = String(Math.max(0, ...volumes.map(({ sizeBytes }) => sizeBytes))).length;
  const start = (id: string, format: string, content: string, size: string) =>
    `${id.padEnd(idWidth)} ${format.padEnd(7)} ${content.padEnd(9)} ${size.padStart(sizeWidth)}`;
  const rowOf = ({ id, format, content, sizeBytes }: Volume) => start(id, format, content, String(sizeBytes));
  const owned = volumes.flatMap((volume) =>
    volume.vmid === undefined ? [] : [`${rowOf(volume)} ${volume.vmid}\n`],
  );
  const others = volumes
    .filter(({ vmid }) => vmid === undefined)
    .toSorted((a, b) => (a.format < b.format ? -1 : a.format > b.format ? 1 : 0))
    .map((volume) => `${rowOf(volume)}\n`);
  return [`${start('Volid', 'Format', 'Type', 'Size')} VMID\n`, ...owned, ...others].join('');
}

interface VolumeFilter {
  readonly storage?: string;
  readonly vmid?: string;
  readonly content?: string;
}

function printVolumes(process: Process, { storage: id = '', vmid, content }: VolumeFilter): number {
  const storage = requireStorage(process, id);
  const volumes = valueOrFail(listVolumes(process.ctx.world, process.host, storage))
    .filter((volume) => storage.content.includes(volume.content))
    .filter((volume) => content === undefined || volume.content === content)
    .filter((volume) => vmid === undefined || volume.vmid === vmid);
  process.out(formatVolumes(volumes));
  return 0;
}

export const listCommand: CommandDeclaration = {
  words: ['list'],
  implementedBy: 'PVE::API2::Storage::Content',
  arguments: [storageArgument],
  options: VOLUME_FILTERS,
  description: 'List the volumes on a storage.',
  run: (process, { text }) => catchPveError(process, () => syncProgram(() => printVolumes(process, text))),
};
