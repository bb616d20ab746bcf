/** The cloud-init drive: an ISO image with the VM's settings, written when the VM starts. */
import type { Context } from '../kernel/types.ts';
import { byteLength, joinContent, zeroContent } from '../os/files/content.ts';
import { commitFile } from '../pmxcfs/replicate.ts';
import { allocateVolume } from '../storage/allocate.ts';
import { storageOf } from '../storage/volume-id.ts';
import { findGuestDisk, findVolume } from '../storage/volumes.ts';
import { cloudInitData, cloudInitDrive } from './cloud-init.ts';
import { guestConfig, guestConfigFile, guestPath } from './config.ts';
import { formatGuestConfigFile } from './config-text.ts';
import type { GuestsWorld, Vmid } from './types.ts';

/** The size of the drive (upstream's `CLOUDINIT_DISK_SIZE`). */
export const CLOUD_INIT_BYTES = 4 * 2 ** 20;
/** The message that tools print when they generate the drive. */
export const GENERATING_ISO_MESSAGE = 'generating cloud-init ISO\n';
/** An ISO image begins with space for a boot loader, followed by the volume descriptor with the label. */
const SYSTEM_AREA_BYTES = 32_768;
const SECTOR_BYTES = 2048;
const LABEL = 'cidata';

/** Builds a simplified ISO image: the descriptor, followed by the files. */
function imageOf(files: readonly string[]): string {
  const descriptor = `\u0001CD001\u0001\u0000${' '.repeat(32)}${LABEL.padEnd(32)}`;
  const padded = (text: string) => {
    const bytes = byteLength(text);
    return [text, zeroContent(Math.ceil(bytes / SECTOR_BYTES) * SECTOR_BYTES - bytes)];
  };
  return joinContent(zeroContent(SYSTEM_AREA_BYTES), ...[descriptor, ...files].flatMap(padded));
}

/** Writes the cloud-init files to the drive. Allocates the volume if it is missing, as after a move to another node. */
function writeCloudInitDrive<W extends GuestsWorld>(ctx: Context<W>, host: string, vmid: Vmid): void {
  const config = guestConfig(ctx.world, host, 'qemu', vmid);
  const id = config && cloudInitDrive(config)?.volume;
  if (config === undefined || id === undefined) return;
  if (!findVolume(ctx.world, host, id).ok) {
    const name = `vm-${vmid}-cloudinit`;
    allocateVolume(ctx, host, {
      storage: storageOf(id),
      vmid,
      format: 'raw',
      sizeBytes: CLOUD_INIT_BYTES,
      name,
    });
  }
  const found = findGuestDisk(ctx.world, host, id);
  if (!found.ok) return;
  const { user, network, meta } = cloudInitData(ctx.world.os[host], config, vmid);
  found.value.plugin.write(ctx, host, found.value.volume, 0, imageOf([user, network, meta]));
}

/**
 * Regenerates the drive from the current settings and clears the record of changes. Returns whether the VM has a
 * cloud-init drive.
 */
export function regenerateCloudInit<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  vmid: Vmid,
): boolean {
  const text = guestConfigFile(ctx.world, host, 'qemu', vmid);
  if (text === undefined) return false;
  writeCloudInitDrive(ctx, host, vmid);
  if (text.cloudInit !== undefined) {
    const { cloudInit: _, ...others } = text;
    const written = formatGuestConfigFile('qemu', others);
    commitFile(ctx, host, guestPath(host, 'qemu', vmid), written, written);
  }
  return cloudInitDrive(text.config) !== undefined;
}
