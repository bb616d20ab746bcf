/** `qm set`: changes settings of a VM, at once or for its next start. */

import { missingBridge } from '#simulator/guests/bridges.ts';
import { cloudInitDrive } from '#simulator/guests/cloud-init.ts';
import { GENERATING_ISO_MESSAGE, regenerateCloudInit } from '#simulator/guests/cloud-init-drive.ts';
import type { GuestConfig, GuestConfigFile } from '#simulator/guests/config-text.ts';
import { parseDiskEntry } from '#simulator/guests/disks.ts';
import { VM } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { newUuid } from '#simulator/guests/new-vm.ts';
import { bootOrder, DRIVE_NAMES, writeBootOrder } from '#simulator/guests/vm-boot.ts';
import { applyPending, type VmChange, withPending } from '#simulator/guests/vm-changes.ts';
import { readProperties } from '#simulator/settings/property-string.ts';
import { splitList } from '#simulator/settings/values.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { type CommandDeclaration, deleteOption } from '../../pve-cli/declaration.ts';
import { catchPveError, fail, failParameter } from '../../pve-cli/errors.ts';
import { awaitLock } from '../../pve-cli/file-lock.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import type { Process, ProgramRun } from '../../types.ts';
import {
  digestOption,
  requireConfigFile,
  requireUnchanged,
  requireUnlocked,
  requireUnprotected,
  requireWritable,
  writeConfigFile,
} from '../guest/guest-helpers.ts';
import { isRunning } from '../guest/start-stop.ts';
import { encodeCloudInitSettings } from './cloudinit-settings.ts';
import { checkDisks, completeCards, expandCdromAlias, makeDisks } from './devices.ts';
import { freeVolumes } from './free-volumes.ts';
import { settingOptions } from './settings.ts';
import { vmidArgument } from './vm-helpers.ts';

interface Change extends VmChange {
  readonly vmid: string;
}

/** Throws a `PveError` if a setting is both set and deleted. */
function rejectSetAndDelete({ settings, gone }: Change): void {
  const both = gone.find((key) => settings[key] !== undefined);
  if (both !== undefined)
    failParameter('delete', `you can't use '-${both}' and -delete ${both}' at the same time`);
}

/** Throws a `PveError` if a disk would be removed from a protected VM. */
function rejectProtectedRemoval({ config, pending }: GuestConfigFile, gone: readonly string[]): void {
  for (const key of gone) {
    const text = config[key] ?? pending?.[key];
    if (text === undefined) continue;
    const what = key.startsWith('unused')
      ? `unused disk '${parseDiskEntry(key, text).volume}'`
      : DRIVE_NAMES.includes(key) && `drive '${key}'`;
    if (what) requireUnprotected(config, `can't remove ${what}`);
  }
}

/** Throws a `PveError` if a cloud-init drive is already attached under another key. */
function rejectSecondCloudInitDrive({ config, pending }: GuestConfigFile, { settings }: Change): void {
  const key = Object.keys(settings).find((name) => /(?:^|:)cloudinit(?:,|$)/.test(settings[name] ?? ''));
  const other = [config, pending ?? {}].map((one) => cloudInitDrive(one)?.key).find(Boolean);
  if (key !== undefined && other !== undefined && other !== key)
    fail(`${key} - cloud-init drive is already attached at '${other}'`);
}

/** Returns the new boot order, or undefined if the change does not affect it. */
function nextBoot({ config, pending }: GuestConfigFile, { settings, gone }: Change): string | undefined {
  if (settings.boot !== undefined) {
    const devices = bootOrder(settings);
    const all = { ...config, ...pending, ...settings };
    const missing = devices.find((key) => all[key] === undefined || gone.includes(key));
    if (missing !== undefined) fail(`invalid bootorder: device '${missing}' does not exist'`);
    return settings.boot;
  }
  const before = bootOrder(config);
  if (before.length === 0 || gone.includes('boot')) return undefined;
  const kept = before.filter((key) => !gone.includes(key));
  const drives = Object.keys(settings).filter((key) => DRIVE_NAMES.includes(key) && !kept.includes(key));
  const order = [...kept, ...drives.filter((key) => readProperties(settings[key]).media === 'cdrom')];
  return order.join() === before.join() ? undefined : writeBootOrder(order);
}

/** Throws a `PveError` if the change would unplug a running VM's boot disk, which stays attached until the VM stops. */
function rejectBootDiskUnplug({ config, pending = {} }: GuestConfigFile, { settings, gone }: Change): void {
  const waiting = splitList(pending.delete).map((word) => word.replace('!', ''));
  const isWaiting = (key: string) => (gone.includes(key) ? waiting.includes(key) : isSwapped(key));
  const isSwapped = (key: string) =>
    settings[key] !== undefined &&
    pending[key] !== undefined &&
    parseDiskEntry(key, pending[key]).volume !== parseDiskEntry(key, config[key] ?? '').volume;
  const key = bootOrder(config).find((name) => DRIVE_NAMES.includes(name) && isWaiting(name));
  if (key !== undefined) failParameter(key, `hotplug problem - can't unplug bootdisk '${key}'`);
}

/**
 * Records the changes as pending and applies those that can take effect now.
 * @throws PveError
 */
export function changeVm(process: Process, change: Change): void {
  const { vmid, settings, gone } = change;
  const before = requireConfigFile(process, VM, vmid);
  requireWritable(process, VM, vmid);
  rejectProtectedRemoval(before, gone);
  rejectSecondCloudInitDrive(before, change);
  for (const key of gone) {
    if (before.config[key] === undefined && before.pending?.[key] === undefined)
      process.err(`cannot delete '${key}' - not set in current configuration!\n`);
  }
  const bridge = isRunning(process, vmid) && missingBridge(process.ctx.world, process.host, settings);
  if (bridge) {
    const card =
      Object.keys(settings).find((key) => readProperties(settings[key]).bridge === bridge) ?? 'net0';
    failParameter(card, `hotplug problem - bridge '${bridge}' does not exist`);
  }
  const boot = nextBoot(before, change);
  const made = makeDisks(process, { vmid, settings });
  const generation = settings.vmgenid === '1' && { vmgenid: newUuid(process.ctx) };
  const settled = { ...made, ...generation, ...(boot === undefined ? {} : { boot }) };
  const noted = withPending(before, vmid, { ...change, settings: settled });
  const { text, freed } = applyPending(noted, vmid, isRunning(process, vmid));
  freeVolumes(process, text, freed);
  writeConfigFile(process, VM, vmid, text);
  const drive = cloudInitDrive(text.config)?.volume;
  if (drive !== undefined && drive !== cloudInitDrive(before.config)?.volume) {
    process.out(GENERATING_ISO_MESSAGE);
    regenerateCloudInit(process.ctx, process.host, vmid);
  }
  rejectBootDiskUnplug(text, change);
}

/**
 * Runs `qm set` with these options.
 * @throws PveError
 */
export function* setVm(process: Process, text: GuestConfig): ProgramRun {
  const { vmid = '', digest, ...options } = text;
  const { delete: names = '', force, skiplock, ...typed } = options;
  yield* waitForDelivery(process.ctx, process.host);
  if (Object.keys(typed).length === 0 && names === '') fail('no options specified');
  const settings = completeCards(process, encodeCloudInitSettings(process, expandCdromAlias(typed)));
  const change = {
    vmid,
    settings,
    gone: splitList(names).map((key) => (key === 'cdrom' ? 'ide2' : key)),
    freesVolumes: force === '1',
  };
  rejectSetAndDelete(change);
  checkDisks(process, change);
  yield* awaitLock(process, configLock(VM, vmid));
  requireUnchanged(process, VM, vmid, digest);
  if (skiplock !== '1') requireUnlocked(process, VM, vmid);
  const words = Object.keys(options)
    .sort()
    .map((key) => `-${key} ${key === 'cipassword' ? '<hidden>' : (settings[key] ?? options[key])}`);
  process.out(`update VM ${vmid}: ${words.join(' ')}\n`);
  changeVm(process, change);
  return 0;
}

export const setCommand: CommandDeclaration = {
  words: ['set'],
  implementedBy: 'PVE::API2::Qemu',
  arguments: [vmidArgument],
  options: [
    ...settingOptions,
    deleteOption,
    digestOption,
    {
      name: 'force',
      type: 'boolean',
      description:
        'With --delete, also delete the volumes of removed disks instead of keeping them as unused disks.',
    },
    { name: 'skiplock', type: 'boolean', description: 'Run the command even if the VM is locked.' },
    unsimulatedOption('revert'),
  ],
  description: 'Change the settings of a VM.',
  run: (process, { text }) => catchPveError(process, () => setVm(process, text)),
};
