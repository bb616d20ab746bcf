/** The log lines of the kernel's disk drivers. */

import type { Disk } from '../../hardware/types.ts';
import type { FailedRequest } from '../events.ts';
import { kernelLine, type LogLine, PRIORITY } from '../log-line.ts';
import { kernelReleaseOf } from '../release.ts';
import type { OsHost } from '../types.ts';
import { SECTOR } from './block-devices.ts';

/** The number of an NVMe disk's controller; undefined for a SATA disk. */
function controllerOf({ device }: Disk): number | undefined {
  const number = /^nvme(\d+)/.exec(device)?.[1];
  return number === undefined ? undefined : Number(number);
}

/** The zero-based SATA port: 0 for `sda`, 26 for `sdaa`. */
function portOf({ device }: Disk): number {
  return [...device.slice(2)].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 96, 0) - 1;
}

function scsiLine(disk: Disk, text: string): LogLine {
  return kernelLine(`sd ${portOf(disk)}:0:0:0: [${disk.device}] ${text}`, PRIORITY.notice);
}

function slotLines(controller: number, ...texts: string[]): LogLine[] {
  const port = `pcieport 0000:40:${(controller + 1).toString(16).padStart(2, '0')}.0`;
  return texts.map((text) => kernelLine(`${port}: pciehp: Slot(${controller}): ${text}`));
}

/** The lines for a disk that is detected at boot or plugged in. */
export function diskFoundLines(disk: Disk, isHotPlug: boolean): LogLine[] {
  const controller = controllerOf(disk);
  if (controller === undefined)
    return [
      kernelLine(`ata${portOf(disk) + 1}: SATA link up 6.0 Gbps (SStatus 133 SControl 300)`),
      scsiLine(disk, 'Attached SCSI disk'),
    ];
  return [
    ...(isHotPlug ? slotLines(controller, 'Card present', 'Link Up') : []),
    kernelLine(`nvme nvme${controller}: pci function 0000:${(0x41 + controller).toString(16)}:00.0`),
    kernelLine(`nvme nvme${controller}: 4/0/0 default/read/poll queues`),
  ];
}

export function diskLostLines(disk: Disk): LogLine[] {
  const controller = controllerOf(disk);
  if (controller !== undefined)
    return [
      ...slotLines(controller, 'Link Down', 'Card not present'),
      kernelLine(`${disk.device}: detected capacity change from ${Math.floor(disk.sizeBytes / SECTOR)} to 0`),
    ];
  const port = portOf(disk);
  return [
    kernelLine(`ata${port + 1}: SATA link down (SStatus 0 SControl 300)`),
    kernelLine(`ata${port + 1}.00: detaching (SCSI ${port}:0:0:0)`),
    scsiLine(disk, 'Synchronizing SCSI cache'),
    scsiLine(disk, 'Synchronize Cache(10) failed: Result: hostbyte=DID_BAD_TARGET driverbyte=DRIVER_OK'),
  ];
}

/** The block layer's line for an I/O error. */
export function ioErrorLine(os: OsHost | undefined, { disk, type, offsetBytes }: FailedRequest): LogLine {
  const prefix = kernelReleaseOf(os).release.startsWith('5.') ? 'blk_update_request: ' : '';
  const operation = type === 'read' ? '0x0:(READ)' : '0x1:(WRITE)';
  const place = `dev ${disk}, sector ${Math.floor(offsetBytes / SECTOR)}`;
  return kernelLine(
    `${prefix}I/O error, ${place} op ${operation} flags 0x0 phys_seg 1 prio class 0`,
    PRIORITY.error,
  );
}
