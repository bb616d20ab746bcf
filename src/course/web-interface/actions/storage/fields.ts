/** Helpers shared by the dialogs for disks and storages. */
import { disksOf } from '#simulator/hardware/disks.ts';
import type { Disk } from '#simulator/hardware/types.ts';
import type { Viewer } from '../../action.ts';
import { commandLine } from '../../command-line.ts';

export type Commands = readonly (readonly string[])[];

export function chainLine(commands: Commands): string {
  return commands.map((words) => commandLine(words)).join(' && ');
}

/** The whole disk that a command means by `sda`, `/dev/sda` or its link in `/dev/disk/by-id`. */
export function namedDisk({ world, host }: Pick<Viewer, 'world' | 'host'>, word: string): Disk | undefined {
  return disksOf(world, host).find(({ device, byId }) =>
    [device, `/dev/${device}`, byId, `/dev/disk/by-id/${byId}`].includes(word),
  );
}

export function storageIdProblem({ text }: Viewer, id: string): string | undefined {
  return /^[a-z][\w.-]*[a-z0-9]$/i.test(id) ? undefined : text('storage.invalidId');
}
