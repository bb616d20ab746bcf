/**
 * Changes to a VM's configuration: hotplugs those that a running VM allows and keeps the rest pending until its next
 * start.
 */

import { deviceKeys, guestOption, VM_OPTIONS } from '../settings/guest-options.ts';
import { splitList } from '../settings/values.ts';
import type { VolumeId } from '../storage/types.ts';
import { cloudInitDrive } from './cloud-init.ts';
import { withRecordedChange } from './cloud-init-record.ts';
import type { GuestConfig, GuestConfigFile } from './config-text.ts';
import { attachedDisks, parseDiskEntry } from './disks.ts';
import type { Vmid } from './types.ts';
import { bootOrder, DRIVE_NAMES } from './vm-boot.ts';

/** A prefix in the pending `delete` list: the disk's volume is destroyed too. */
const WITH_VOLUME = '!';

/** Disk options that can be changed while the VM is running. The others need a restart. */
const LIVE_OPTIONS = /^(?:backup|replicate|(?:m?bps|iops).*|size)$/;

function hasFeature({ hotplug = '1' }: GuestConfig, feature: string): boolean {
  return splitList(hotplug === '1' ? VM_OPTIONS.hotplug.default : hotplug).includes(feature);
}

/** Whether an attached disk can be changed while the VM is running. A volume in the boot order cannot be replaced. */
function canChangeDiskLive(config: GuestConfig, key: string, value: string | undefined): boolean {
  const [before, after] = [parseDiskEntry(key, config[key] ?? ''), parseDiskEntry(key, value ?? '')];
  if (before.volume !== after.volume) return !bootOrder(config).includes(key);
  return Object.keys({ ...before.options, ...after.options }).every(
    (option) => before.options[option] === after.options[option] || LIVE_OPTIONS.test(option),
  );
}

/**
 * Whether a setting can be changed, or deleted, while the VM is running. Network cards and disks can be hotplugged,
 * except on IDE and SATA.
 */
function canHotplug(config: GuestConfig, key: string, value: string | undefined): boolean {
  const hotplug = guestOption(key, 'qemu')?.hotplug;
  if (hotplug === 'always') return true;
  if (hotplug === 'network') return hasFeature(config, hotplug);
  // The medium of a CD drive can be changed on any bus.
  if (
    DRIVE_NAMES.includes(key) &&
    [config[key], value].every((text = '') => parseDiskEntry(key, text).isCdrom)
  )
    return true;
  if (hotplug !== 'disk' || !hasFeature(config, 'disk')) return false;
  return config[key] === undefined || canChangeDiskLive(config, key, value);
}

/** Whether the volume's name marks it as belonging to this VM. */
export function isOwnVolume(volume: VolumeId, vmid: Vmid): boolean {
  return new RegExp(`[:/](?:base|vm)-${vmid}-`).test(volume);
}

/** Lists a detached volume under the first free `unusedN`. Returns that key and the new configuration. */
export function withUnused(
  config: GuestConfig,
  volume: VolumeId,
): { readonly key: string; readonly config: GuestConfig } {
  const names = deviceKeys('qemu', 'unused');
  const key =
    names.find((name) => config[name] === volume) ?? names.find((name) => config[name] === undefined) ?? '';
  return { key, config: { ...config, [key]: volume } };
}

/** Drops the `unusedN` entries of volumes that are attached again. */
function withoutUsed(config: GuestConfig): GuestConfig {
  const used = new Set(attachedDisks(config).map(({ volume }) => volume));
  return Object.fromEntries(
    Object.entries(config).filter(([key, value]) => !key.startsWith('unused') || !used.has(value)),
  );
}

/** Sets a key, or deletes it if `value` is undefined. A disk that this detaches is kept as unused. */
function withSetting(config: GuestConfig, vmid: Vmid, key: string, value: string | undefined): GuestConfig {
  const { [key]: before, ...others } = config;
  const next = value === undefined ? others : { ...others, [key]: value };
  if (before === undefined || !DRIVE_NAMES.includes(key)) return next;
  const { volume, isCdrom } = parseDiskEntry(key, before);
  const isKept = !isCdrom && isOwnVolume(volume, vmid) && volume !== parseDiskEntry(key, value ?? '').volume;
  return isKept ? withUnused(next, volume).config : next;
}

interface ChangedSettings {
  readonly config: GuestConfig;
  /** Volumes that are to be removed. */
  readonly freed: readonly VolumeId[];
}

function keyOf(entry: string): string {
  return entry.replace(WITH_VOLUME, '');
}

/**
 * Deletes a setting. An attached disk's volume becomes unused; it is freed if it was unused already or is marked with
 * `WITH_VOLUME`.
 */
function withoutSetting({ config, freed }: ChangedSettings, vmid: Vmid, entry: string): ChangedSettings {
  const key = keyOf(entry);
  const { [key]: text = '', ...others } = config;
  const isFreed = key.startsWith('unused') || (entry !== key && DRIVE_NAMES.includes(key));
  if (!isFreed) return { config: withSetting(config, vmid, key, undefined), freed };
  const { volume } = parseDiskEntry(key, text);
  return { config: others, freed: isOwnVolume(volume, vmid) ? [...freed, volume] : freed };
}

function deleteListEntry(deletions: readonly string[]): GuestConfig {
  return deletions.length > 0 ? { delete: deletions.join(',') } : {};
}

/** A requested change: the values to set (`settings`) and the keys to delete (`gone`). */
export interface VmChange {
  readonly settings: GuestConfig;
  readonly gone: readonly string[];
  /** Whether deleting a disk also destroys its volume. */
  readonly freesVolumes: boolean;
}

/** Adds a change to the pending section. A pending disk that it supersedes is kept as unused. */
export function withPending(
  text: GuestConfigFile,
  vmid: Vmid,
  { settings, gone, freesVolumes }: VmChange,
): GuestConfigFile {
  const { delete: before, ...pending } = text.pending ?? {};
  const isNamed = (key: string) => gone.includes(key) || settings[key] !== undefined;
  const deletions = [
    ...splitList(before).filter((entry) => !isNamed(keyOf(entry))),
    ...gone.map((key) => (freesVolumes ? `${WITH_VOLUME}${key}` : key)),
  ];
  const config = DRIVE_NAMES.filter((key) => pending[key] !== undefined && isNamed(key))
    .map((key) => ({
      given: parseDiskEntry(key, pending[key] ?? ''),
      next: parseDiskEntry(key, settings[key] ?? ''),
    }))
    .filter(({ given, next }) => isOwnVolume(given.volume, vmid) && given.volume !== next.volume)
    .reduce((state, { given }) => withUnused(state, given.volume).config, text.config);
  const kept = Object.entries(pending).filter(([key]) => !gone.includes(key));
  return {
    ...text,
    config,
    pending: { ...Object.fromEntries(kept), ...settings, ...deleteListEntry(deletions) },
  };
}

/** Applies all pending changes to a stopped VM, or the hotpluggable ones to a running VM. The rest stay pending. */
export function applyPending(
  text: GuestConfigFile,
  vmid: Vmid,
  isRunning: boolean,
): { readonly text: GuestConfigFile; readonly freed: readonly VolumeId[] } {
  const { delete: list, ...settings } = text.pending ?? {};
  const canApply = (key: string, value?: string) => !isRunning || canHotplug(text.config, key, value);
  const deletions = splitList(list).filter((entry) => text.config[keyOf(entry)] !== undefined);
  const afterDeletions = deletions
    .filter((entry) => canApply(keyOf(entry)))
    .reduce<ChangedSettings>((state, entry) => withoutSetting(state, vmid, entry), {
      config: text.config,
      freed: [],
    });
  const changes = Object.entries(settings);
  const config = changes
    .filter(([key, value]) => canApply(key, value))
    .reduce((state, [key, value]) => withSetting(state, vmid, key, value), afterDeletions.config);
  const later = changes.filter(([key, value]) => !canApply(key, value) && config[key] !== value);
  const pendingDeletions = deletions.filter((entry) => !canApply(keyOf(entry)));
  const pending = { ...Object.fromEntries(later), ...deleteListEntry(pendingDeletions) };
  const cloudInitRecord = isRunning ? recordOf(text, config) : text.cloudInit;
  const next = {
    ...text,
    config: withoutUsed(config),
    pending,
    ...(cloudInitRecord ? { cloudInit: cloudInitRecord } : {}),
  };
  return { text: next, freed: [...afterDeletions.freed, ...lostCloudInitDrive(text.config, config)] };
}

/** Updates a running VM's record of changed cloud-init settings. */
function recordOf({ config: before, cloudInit = {} }: GuestConfigFile, after: GuestConfig): GuestConfig {
  return [...new Set([...Object.keys(before), ...Object.keys(after)])].reduce(
    (record, key) => withRecordedChange(record, { key, before: before[key], after: after[key] }),
    cloudInit,
  );
}

/** The volume of a cloud-init drive that was detached. It is freed instead of being kept as unused. */
function lostCloudInitDrive(before: GuestConfig, after: GuestConfig): readonly VolumeId[] {
  const volume = cloudInitDrive(before)?.volume;
  return volume === undefined || cloudInitDrive(after)?.volume === volume ? [] : [volume];
}

/** The configuration with all pending changes applied. */
export function configAfterPending(text: GuestConfigFile, vmid: Vmid): GuestConfig {
  return applyPending(text, vmid, false).text.config;
}
