/** The Migrate dialog: the target, the mode, and the preconditions that Proxmox VE checks before it starts the task. */

import { attachedDisks } from '#simulator/guests/disks.ts';
import { previewMove } from '#simulator/ha/live/move-preview.ts';
import { hostDevices } from '#simulator/migration/blockers.ts';
import { isCloudInitVolume, scanVolumes } from '#simulator/migration/scan.ts';
import type { MigrationMode } from '#simulator/migration/types.ts';
import { bytesText } from '#simulator/os/format.ts';
import { usableStorage } from '#simulator/storage/config.ts';
import { storageOf } from '#simulator/storage/volume-id.ts';
import type { Action, Click, Context } from '../../action.ts';
import { type ParsedCommand, readArguments } from '../../command-line.ts';
import { hasFeature } from '../../features.ts';
import type { Field, Note, Values } from '../../form.ts';
import {
  flagOption,
  guestRequest,
  isHaManaged,
  isRunning,
  readGuestCommand,
  selectedFile,
  selectedGuest,
  selectedId,
  selectedKind,
} from './guest.ts';
import { nodeChoice, onRight, storageChoice, toggle } from './selectors.ts';

const CONNTRACK = 'with-conntrack-state';
const ID = 'guest.migrate';

export function hasOtherNodes({ resources }: Context): boolean {
  return resources.filter(({ type }) => type === 'node').length > 1;
}

function migrationModeOf(context: Context): MigrationMode {
  if (!isRunning(context)) return 'offline';
  return context.selected?.type === 'qemu' ? 'live' : 'restart';
}

/** A VM's local disks, host devices and CD/DVD media. Containers are not checked before the task starts. */
function localParts(context: Context, target: string) {
  const kind = selectedKind(context);
  if (kind.type !== 'qemu') return { disks: [], devices: [], hasCdrom: false };
  const order = { vmid: selectedId(context), target, mode: 'offline', withLocalDisks: true } as const;
  const { volumes, problems } = scanVolumes(context.world, context.node, kind, order);
  const cdroms = problems.filter(({ rule }) => rule.includes('cdrom')).map(({ volume }) => volume);
  return {
    disks: volumes.filter(({ volume }) => !cdroms.includes(volume) && !isCloudInitVolume(volume)),
    devices: hostDevices(selectedFile(context).config),
    hasCdrom: cdroms.length > 0,
  };
}

/**
 * Returns the VM's storages that the target node lacks. Only a stopped VM is checked, because a running one can move
 * to another storage.
 */
function missingStorages(context: Context, target: string): string[] {
  if (context.selected?.type !== 'qemu' || isRunning(context)) return [];
  const used = attachedDisks(selectedFile(context).config).map(({ volume }) => storageOf(volume));
  return [...new Set(used)].filter((storage) => !usableStorage(context.world, target, storage).ok);
}

/**
 * Returns notes on HA affinity: errors for rules that keep the guest off the target, and warnings for resources that
 * would move with it.
 */
function affinityNotes(context: Context, target: string): Note[] {
  const { world, host, text } = context;
  const { service } = selectedKind(context);
  const sid = `${service}:${selectedId(context)}`;
  const { isNotAllowed, conflicting, companions } = previewMove(world, host, sid, target);
  const errors = conflicting.map((other) => text(`apartFrom.${service}`, { other }));
  if (isNotAllowed) errors.unshift(text(`notAllowed.${service}`, { sid }));
  return [
    ...errors.map((error): Note => ({ mark: 'error', text: error })),
    ...companions.map((other): Note => ({ mark: 'warning', text: text(`movesAlong.${service}`, { other }) })),
  ];
}

function preconditions(context: Context, target: string, isForced: boolean): Note[] {
  const { text } = context;
  const { disks, devices, hasCdrom } = localParts(context, target);
  const names = devices.join(', ');
  const storages = missingStorages(context, target).join(', ');
  const notes: Note[] = [];
  if (storages !== '') notes.push({ mark: 'error', text: text('storageNotOnTarget', { storages }) });
  if (names !== '' && isForced) notes.push({ mark: 'warning', text: text('forcedResources', { names }) });
  if (names !== '' && !isForced) notes.push({ mark: 'error', text: text('localResources', { names }) });
  if (hasCdrom)
    notes.push({ mark: 'error', text: text('localCdrom') }, { mark: 'info', text: text('ejectFirst') });
  for (const { volume, sizeBytes } of disks)
    notes.push({ mark: 'warning', text: text('localDisk', { volume, size: `(${bytesText(sizeBytes)})` }) });
  return isHaManaged(context) ? [...notes, ...affinityNotes(context, target)] : notes;
}

function extraFields(context: Context, target: string): Field[] {
  const { text } = context;
  const { disks, devices } = localParts(context, target);
  if (!isRunning(context)) return devices.length > 0 ? [toggle('force', text('force'))] : [];
  if (disks.length === 0) return [];
  return [
    {
      ...storageChoice({ ...context, node: target }, 'targetstorage', 'images'),
      label: text('targetStorage'),
      initial: '',
      isRequired: false,
      placeholder: text('currentLayout'),
    },
  ];
}

function conntrackFields(context: Context): Field[] {
  const isOffered = migrationModeOf(context) === 'live' && hasFeature(context, 'conntrack');
  return isOffered ? [toggle(CONNTRACK, context.text('conntrackState'), true)] : [];
}

function optionsOf(context: Context, values: Values): Values {
  const { target = '', targetstorage = '', force, [CONNTRACK]: conntrack = '' } = values;
  const mode = migrationModeOf(context);
  if (mode === 'offline') return { force: flagOption(force) };
  if (mode === 'restart') return { restart: '1' };
  const hasDisks = localParts(context, target).disks.length > 0;
  return { online: '1', 'with-local-disks': hasDisks ? '1' : '', targetstorage, [CONNTRACK]: conntrack };
}

/** Maps `ha-manager migrate` to the Migrate button, which for an HA resource passes the request to the HA manager. */
function recognizeHa({ host, words }: ParsedCommand): Click[] | undefined {
  const given =
    readArguments(words, 'ha-manager migrate') ?? readArguments(words, 'ha-manager crm-command migrate');
  const [sid = '', target] = given?.positional ?? [];
  const [, service, vmid] = /^(vm|ct):(\d+)$/.exec(sid) ?? [];
  if (vmid === undefined || target === undefined) return undefined;
  return [{ host, resource: `${service === 'vm' ? 'qemu' : 'lxc'}/${vmid}`, action: ID, values: { target } }];
}

export const migrateGuest: Action = {
  id: ID,
  label: 'migrate',
  showsTask: true,
  isEnabled: (context) => selectedGuest(context) !== undefined && hasOtherNodes(context),
  form(context, values) {
    const { text, node } = context;
    const targets = nodeChoice(context, 'target', text('targetNode'), node);
    const target = values.target || targets.initial;
    const modes = { live: text('online'), offline: text('offline'), restart: text('restartMode') };
    const isReachable = targets.validate?.(target) === undefined;
    const notes = isReachable
      ? preconditions(context, target, values.force === '1' && !isRunning(context))
      : [];
    return {
      title: `${text('migrate')} ${selectedKind(context).noun} ${selectedId(context)}`,
      fields: [
        { kind: 'fact', name: 'source', label: text('sourceNode'), initial: node },
        { kind: 'fact', name: 'mode', label: text('mode'), initial: modes[migrationModeOf(context)] },
        ...onRight(targets, ...extraFields(context, target), ...conntrackFields(context)),
      ],
      notes:
        values[CONNTRACK] === '0' ? [...notes, { mark: 'warning', text: text('conntrackDisabled') }] : notes,
      submit: text('migrate'),
    };
  },
  request(context, values) {
    return guestRequest(context, 'migrate', [values.target ?? ''], optionsOf(context, values));
  },
  recognize(command, world) {
    const conntrack = hasFeature({ world, host: command.host }, 'conntrack') ? [CONNTRACK] : [];
    const given = readGuestCommand(command, 'migrate', {
      operands: 1,
      options: ['targetstorage'],
      switches: ['online', 'restart', 'with-local-disks', 'force', ...conntrack],
    });
    if (!given) return recognizeHa(command);
    // The dialog chooses the mode itself, and offers "Force" only for a stopped VM.
    const { online, restart: _, 'with-local-disks': __, ...values } = given.options;
    if (online === '1' && (values.force === '1' || given.kind.type === 'lxc')) return undefined;
    return [{ ...given.place, action: ID, values: { target: given.operands[0] ?? '', ...values } }];
  },
};
