/** Display names for a guest's devices, used in its Hardware table and in the confirmation for removing one. */
import type { Label, LabelText } from '../../labels.ts';

/** The kinds of devices, in the order of the real table. */
export const DEVICES: readonly (readonly [RegExp, Label])[] = [
  [/^(?:ide|sata|scsi|virtio)\d+$/, 'hardDisk'],
  [/^mp\d+$/, 'mountPoint'],
  [/^net\d+$/, 'networkDevice'],
  [/^efidisk0$/, 'efiDisk'],
  [/^tpmstate0$/, 'tpmState'],
  [/^usb\d+$/, 'usbDevice'],
  [/^hostpci\d+$/, 'pciDevice'],
  [/^serial\d+$/, 'serialPort'],
  [/^unused\d+$/, 'unusedDisk'],
];

export function deviceLabel(key: string): Label | undefined {
  return DEVICES.find(([pattern]) => pattern.test(key))?.[1];
}

export function deviceName(text: LabelText, key: string, value: string): string {
  const label = deviceLabel(key) ?? 'device';
  if (label === 'efiDisk' || label === 'tpmState') return text(label);
  if (label === 'unusedDisk') return `${text(label)} ${key.replace('unused', '')}`;
  return `${text(value.includes('media=cdrom') ? 'cdDrive' : label)} (${key})`;
}
