/**
 * Records the old values of cloud-init settings that were changed while the VM was running. Cloud-init sees the new
 * ones at the next start, or when the drive is regenerated. The record is the `[special:cloudinit]` section of the
 * VM's configuration file.
 */

import { guestOption } from '../settings/guest-options.ts';
import { splitList } from '../settings/values.ts';
import type { GuestConfig } from './config-text.ts';

interface Change {
  readonly key: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

function affectsCloudInit(key: string): boolean {
  return guestOption(key)?.isCloudInit || /^(?:name|net\d+)$/.test(key);
}

/** Returns the record with one more change. Its key `added` lists the settings that had no previous value. */
export function withRecordedChange(record: GuestConfig, { key, before, after }: Change): GuestConfig {
  if (!affectsCloudInit(key) || before === after) return record;
  const { added, ...old } = record;
  const { [key]: recorded, ...others } = old;
  const names = splitList(added);
  const write = (settings: GuestConfig, list: readonly string[]): GuestConfig =>
    list.length > 0 ? { ...settings, added: [...list].sort().join() } : settings;
  if (recorded !== undefined) return after === recorded ? write(others, names) : record;
  if (names.includes(key)) {
    return after === undefined
      ? write(
          old,
          names.filter((name) => name !== key),
        )
      : record;
  }
  return before === undefined ? write(old, [...names, key]) : write({ ...old, [key]: before }, names);
}
