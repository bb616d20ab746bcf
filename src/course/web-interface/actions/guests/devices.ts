/** Display names for a guest's devices, used in its Hardware table and in the confirmation for removing one. */

import { guestOption } from '#simulator/settings/guest-options.ts';
import { readProperties } from '#simulator/settings/property-string.ts';
import type { Label, LabelText } from '../../labels.ts';

export function deviceLabel(key: string): Label | undefined {
  const option = guestOption(key);
  return option?.device && option.label;
}

export function deviceName(text: LabelText, key: string, value: string): string {
  const label = deviceLabel(key) ?? 'device';
  if (label === 'efiDisk' || label === 'tpmState') return text(label);
  if (label === 'unusedDisk') return `${text(label)} ${key.replace('unused', '')}`;
  return `${text(readProperties(value).media === 'cdrom' ? 'cdDrive' : label)} (${key})`;
}
