/** `qm disk rescan`: reconciles VM configurations with the volumes on the storages. */
import type { GuestConfig } from '#simulator/guests/config.ts';
import { attachedDisks, formatDiskEntry } from '#simulator/guests/disks.ts';
import { VM } from '#simulator/guests/kinds.ts';
import { formatSize } from '#simulator/settings/values.ts';
import type { Volume } from '#simulator/storage/types.ts';
import type { Parameters } from '../../pve-cli/declaration.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { rescanGuests, withUnreferenced } from '../guest/rescan.ts';

/** Updates the configuration to match the storages: corrects disk sizes and adds unreferenced volumes. */
function update(config: GuestConfig, volumes: readonly Volume[], log: (line: string) => void): GuestConfig {
  let next = config;
  for (const disk of attachedDisks(config)) {
    const volume = volumes.find(({ id }) => id === disk.volume);
    const size = volume && formatSize(volume.sizeBytes);
    const before = disk.options.size;
    if (size === undefined || size === before) continue;
    log(`(${disk.key}): size of disk '${disk.volume}' updated from ${before ?? 0} to ${size}`);
    next = { ...next, [disk.key]: formatDiskEntry({ ...disk, options: { ...disk.options, size } }) };
  }
  return withUnreferenced(next, volumes, (id, key) =>
    log(`add unreferenced volume '${id}' as '${key}' to config`),
  );
}

export function rescan(process: Process, parameters: Parameters): ProgramRun {
  const prefix = (vmid: string) => `VM ${vmid} `;
  return rescanGuests(process, parameters, { kind: VM, content: 'images', update, prefix });
}
