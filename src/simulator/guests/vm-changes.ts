/**
 * Changes to a VM's configuration: hotplugs those that a running VM allows and keeps the rest pending until its next
 * start.
 */
import { readList } from '../pmxcfs/section-config.ts';
import type { VolumeId } from '../storage/types.ts';
import { CLOUD_INIT_SETTINGS, cloudInitDrive } from './cloud-init.ts';
import { withRecorded } from './cloud-init-record.ts';
import type { GuestConfig, GuestText } from './config-text.ts';
import { attachedDisks, readDisk } from './disks.ts';
import type { Vmid } from './types.ts';
import { bootOrder, DRIVE_NAMES } from './vm-boot.ts';

/** Settings that can always be changed while the VM is running (`$fast_plug_option`). */
const AT_ONCE =
  /^(?:balloon|description|hookscript|lock|migrate_(?:downtime|speed)|name|onboot|protection|shares|startup|tags|vmstatestorage|unused\d+)$/;
const DEFAULT_HOTPLUG = 'network,disk,usb';
const UNUSED_MAX = 256;
/** A prefix in the pending `delete` list: the disk's volume is destroyed too. */
const WITH_VOLUME = '!';

/** Disk options that can be changed while the VM is running. The others need a restart. */
const LIVE_OPTIONS = /^(?:backup|replicate|(?:m?bps|iops).*|size)$/;

function hasFeature({ hotplug = '1' }: GuestConfig, feature: string): boolean {
  return readList(hotplug === '1' ? DEFAULT_HOTPLUG : hotplug).includes(feature);
}

/** Whether an attached disk can be changed while the VM is running. A volume in the boot order cannot be replaced. */
function isDiskSwapped(config: GuestConfig, key: string, value: string | undefined): boolean {
  const [before, after] = [readDisk(key, config[key] ?? ''), readDisk(key, value ?? '')];
  if (before.volume !== after.volume) return !bootOrder(config).includes(key);
  return Object.keys({ ...before.options, ...after.options }).every(
    (option) => before.options[option] === after.options[option] || LIVE_OPTIONS.test(option),
  );
}

/**
 * Whether a setting can be changed, or deleted, while the VM is running. Network cards and disks can be hotplugged,
 * except on IDE and SATA.
 */
function isTakenRunning(config: GuestConfig, key: string, value: string | undefined): boolean {
  if (AT_ONCE.test(key) || CLOUD_INIT_SETTINGS.test(key)) return true;
  if (/^net\d+$/.test(key)) return hasFeature(config, 'network');
  // The medium of a CD drive can be changed on any bus.
  if (DRIVE_NAMES.includes(key) && [config[key], value].every((text = '') => readDisk(key, text).isCdrom))
    return true;
  if (!/^(?:scsi|virtio)\d+$/.test(key) || !hasFeature(config, 'disk')) return false;
  return config[key] === undefined || isDiskSwapped(config, key, value);
}

/** Does the volume belong to this VM, by its name? */
export function isOwnVolume(volume: VolumeId, vmid: Vmid): boolean {
  return new RegExp(`[:/](?:base|vm)-${vmid}-`).test(volume);
}

/** Lists a detached volume under the first free `unusedN`. Returns that key and the new configuration. */
export function withUnused(
  config: GuestConfig,
  volume: VolumeId,
): { readonly key: string; readonly config: GuestConfig } {
  const names = Array.from({ length: UNUSED_MAX }, (_, number) => `unused${number}`);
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
function changed(config: GuestConfig, vmid: Vmid, key: string, value: string | undefined): GuestConfig {
  const { [key]: before, ...others } = config;
  const next = value === undefined ? others : { ...others, [key]: value };
  if (before === undefined || !DRIVE_NAMES.includes(key)) return next;
  const { volume, isCdrom } = readDisk(key, before);
  const isKept = !isCdrom && isOwnVolume(volume, vmid) && volume !== readDisk(key, value ?? '').volume;
  return isKept ? withUnused(next, volume).config : next;
}

interface ChangedSettings {
  readonly config: GuestConfig;
  /** Volumes that are to be removed. */
  readonly freed: readonly VolumeId[];
}

function keyOf(word: string): string {
  return word.replace(WITH_VOLUME, '');
}

/**
 * Deletes a setting. An attached disk's volume becomes unused; it is freed if it was unused already or is marked with
 * `WITH_VOLUME`.
 */
function without({ config, freed }: ChangedSettings, vmid: Vmid, word: string): ChangedSettings {
  const key = keyOf(word);
  const { [key]: text = '', ...others } = config;
  const isFreed = key.startsWith('unused') || (word !== key && DRIVE_NAMES.includes(key));
  if (!isFreed) return { config: changed(config, vmid, key, undefined), freed };
  const { volume } = readDisk(key, text);
  return { config: others, freed: isOwnVolume(volume, vmid) ? [...freed, volume] : freed };
}

function listed(going: readonly string[]): GuestConfig {
  return going.length > 0 ? { delete: going.join(',') } : {};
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
  text: GuestText,
  vmid: Vmid,
  { settings, gone, freesVolumes }: VmChange,
): GuestText {
  const { delete: before, ...pending } = text.pending ?? {};
  const isNamed = (key: string) => gone.includes(key) || settings[key] !== undefined;
  const going = [
    ...readList(before).filter((word) => !isNamed(keyOf(word))),
    ...gone.map((key) => (freesVolumes ? `${WITH_VOLUME}${key}` : key)),
  ];
  const config = DRIVE_NAMES.filter((key) => pending[key] !== undefined && isNamed(key))
    .map((key) => ({ given: readDisk(key, pending[key] ?? ''), next: readDisk(key, settings[key] ?? '') }))
    .filter(({ given, next }) => isOwnVolume(given.volume, vmid) && given.volume !== next.volume)
    .reduce((state, { given }) => withUnused(state, given.volume).config, text.config);
  const kept = Object.entries(pending).filter(([key]) => !gone.includes(key));
  return { ...text, config, pending: { ...Object.fromEntries(kept), ...settings, ...listed(going) } };
}

/** Applies all pending changes to a stopped VM, or the hotpluggable ones to a running VM. The rest stay pending. */
export function applyPending(
  text: GuestText,
  vmid: Vmid,
  isRunning: boolean,
): { readonly text: GuestText; readonly freed: readonly VolumeId[] } {
  const { delete: list, ...settings } = text.pending ?? {};
  const isTaken = (key: string, value?: string) => !isRunning || isTakenRunning(text.config, key, value);
  const going = readList(list).filter((word) => text.config[keyOf(word)] !== undefined);
  const less = going
    .filter((word) => isTaken(keyOf(word)))
    .reduce<ChangedSettings>((state, word) => without(state, vmid, word), { config: text.config, freed: [] });
  const changes = Object.entries(settings);
  const config = changes
    .filter(([key, value]) => isTaken(key, value))
    .reduce((state, [key, value]) => changed(state, vmid, key, value), less.config);
  const later = changes.filter(([key, value]) => !isTaken(key, value) && config[key] !== value);
  const staying = going.filter((word) => !isTaken(keyOf(word)));
  const pending = { ...Object.fromEntries(later), ...listed(staying) };
  const told = isRunning ? recordOf(text, config) : text.cloudInit;
  const next = { ...text, config: withoutUsed(config), pending, ...(told ? { cloudInit: told } : {}) };
  return { text: next, freed: [...less.freed, ...lostCloudInitDrive(text.config, config)] };
}

/** Updates a running VM's record of changed cloud-init settings. */
function recordOf({ config: before, cloudInit = {} }: GuestText, after: GuestConfig): GuestConfig {
  return [...new Set([...Object.keys(before), ...Object.keys(after)])].reduce(
    (record, key) => withRecorded(record, { key, before: before[key], after: after[key] }),
    cloudInit,
  );
}

/** The volume of a cloud-init drive that was detached. It is freed instead of being kept as unused. */
function lostCloudInitDrive(before: GuestConfig, after: GuestConfig): readonly VolumeId[] {
  const volume = cloudInitDrive(before)?.volume;
  return volume === undefined || cloudInitDrive(after)?.volume === volume ? [] : [volume];
}

/** The configuration with all pending changes applied. */
export function comingConfig(text: GuestText, vmid: Vmid): GuestConfig {
  return applyPending(text, vmid, false).text.config;
}
