/**
 * Simulates the hook that copies kernels to the EFI system partitions (ESPs), and reads the list of registered ESPs.
 */

import { disksOf } from '#simulator/hardware/disks.ts';
import type { InstalledPart } from '#simulator/hardware/types.ts';
import { ESP_LIST, findEsps } from '#simulator/os/disks/esp.ts';
import { kernelReleaseOf } from '#simulator/os/release.ts';
import { blockNodes, flattenBlockNodes } from '../../block-devices/nodes.ts';
import { readFile } from '../../files.ts';
import type { Process } from '../../types.ts';

/** UUIDs of the registered ESPs; undefined when the list does not exist. */
export function registeredEsps(process: Process): string[] | undefined {
  const list = readFile(process, ESP_LIST);
  return list.ok ? (list.value.match(/\S+/g) ?? []) : undefined;
}

export function findEsp({ ctx, host }: Process, uuid: string): InstalledPart | undefined {
  return findEsps(disksOf(ctx.world, host)).find((esp) => esp.uuid === uuid);
}

/** The device of an ESP whose disk fails every read. */
function unreadableDevice({ ctx, host }: Process, uuid: string): string | undefined {
  return flattenBlockNodes(blockNodes(ctx.world, host)).find(
    ({ contents, disk }) => contents?.uuid === uuid && disk?.readErrorPercent === 100,
  )?.path;
}

function mountError(uuid: string, device: string): string {
  return `mount: /var/tmp/espmounts/${uuid}: can't read superblock on ${device}.
       dmesg(1) may have more information after failed mount system call.
mount of /dev/disk/by-uuid/${uuid} failed - skipping\n`;
}

/** Visits the registered ESPs and warns about those that are gone or unreadable. */
export function forEachEsp(process: Process, visit: (esp: InstalledPart) => void): void {
  for (const uuid of registeredEsps(process) ?? []) {
    const esp = findEsp(process, uuid);
    const unreadable = unreadableDevice(process, uuid);
    if (unreadable) process.err(mountError(uuid, unreadable));
    else if (esp) visit(esp);
    else process.err(`WARN: /dev/disk/by-uuid/${uuid} does not exist - clean '${ESP_LIST}'! - skipping\n`);
  }
}

export function announceNamespace({ out }: Process, script: string): void {
  out(`Re-executing '${script}' in new private mount namespace..\n`);
}

/**
 * Prints the output of the `zz-proxmox-boot` hook, which copies the kernel to each ESP. `hasNamespace` is true if the
 * caller already runs in a private mount namespace.
 */
export function syncEsps(process: Process, hasNamespace = false): void {
  const { ctx, host, out, err } = process;
  out("Running hook script 'zz-proxmox-boot'..\n");
  if (!hasNamespace) announceNamespace(process, '/etc/kernel/postinst.d/zz-proxmox-boot');
  if (!registeredEsps(process)) out(`No ${ESP_LIST} found, skipping ESP sync.\n`);
  const kernel = kernelReleaseOf(ctx.world.os[host]).release;
  forEachEsp(process, ({ uuid, loader }) => {
    const path = `/dev/disk/by-uuid/${uuid}`;
    const entry = loader === 'uefi' ? 'and creating boot-entry for ' : '';
    if (loader) out(`Copying and configuring kernels on ${path}\n\tCopying kernel ${entry}${kernel}\n`);
    else err(`WARN: ${path} contains no loader.conf - skipping\n`);
    if (loader === 'grub')
      err(
        `Generating grub configuration file ...\nFound linux image: /boot/vmlinuz-${kernel}\nFound initrd image: /boot/initrd.img-${kernel}\ndone\n`,
      );
  });
}
