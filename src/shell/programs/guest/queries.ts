/** The read-only subcommands `status`, `config` and `pending` of `qm` and `pct`. */

import type { GuestConfig, GuestConfigFile } from '#simulator/guests/config-text.ts';
import type { GuestKind } from '#simulator/guests/kinds.ts';
import { runningGuest } from '#simulator/guests/lifecycle.ts';
import { type RunState, runStateOf } from '#simulator/guests/pausing.ts';
import { configAfterPending } from '#simulator/guests/vm-changes.ts';
import { encodeText } from '#simulator/os/files/encoded-text.ts';
import { splitList } from '#simulator/settings/values.ts';
import { currentStatus } from '../../api/guest-status.ts';
import { type ApiObject, type ApiValue, isObject } from '../../api/schema.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process } from '../../types.ts';
import { guestWord, requireConfigFile, requireGuest, vmidArgument } from './guest-helpers.ts';

export function statusOf({ ctx, host }: Process, vmid: string): 'running' | 'stopped' {
  return runningGuest(ctx.world, host, vmid) === undefined ? 'stopped' : 'running';
}

/** Like `statusOf`, but also reports `paused` and `io-error`, which only a query to QEMU reveals. */
export function detailedStatusOf(process: Process, vmid: string): RunState {
  const { ctx, host } = process;
  return runStateOf(runningGuest(ctx.world, host, vmid));
}

/** Formats the settings as `qm` and `pct` do: sorted, one per line. */
function configLines({ lxc = '', ...config }: GuestConfig): string {
  return Object.entries(config)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${key}: ${key === 'description' ? encodeText(value) : value}\n`)
    .concat(lxc)
    .join('');
}

interface ConfigSelection {
  readonly snapshot?: string;
  /** `1` omits pending changes, which take effect at the next start. */
  readonly current?: string;
}

function showConfig(
  process: Process,
  kind: GuestKind,
  vmid: string,
  { snapshot, current }: ConfigSelection,
): number {
  const text = requireConfigFile(process, kind, vmid);
  const now = current === '1' ? text.config : configAfterPending(text, vmid);
  const shown = snapshot === undefined ? now : text.snapshots[snapshot];
  process.out(configLines(shown ?? fail(`snapshot '${snapshot}' does not exist`)));
  return 0;
}

/** Formats one setting with its current and pending values (upstream `format_pending`). */
function pendingLines({ config, pending = {} }: GuestConfigFile, key: string, isDeleted: boolean): string {
  const [now, next] = [config[key], pending[key]].map(
    (value) => value && (key === 'description' ? encodeText(value) : value),
  );
  if (now !== undefined && isDeleted) return `del ${key}: ${now}\n`;
  return [
    ...(now === undefined ? [] : [`cur ${key}: ${now}\n`]),
    ...(next === undefined ? [] : [`new ${key}: ${next}\n`]),
  ].join('');
}

function showPending(process: Process, kind: GuestKind, vmid: string): number {
  const text = requireConfigFile(process, kind, vmid);
  const { delete: list, ...pending } = text.pending ?? {};
  const deletedKeys = splitList(list).map((word) => word.replace(/^!/, ''));
  const keys = [...new Set([...Object.keys(text.config), ...Object.keys(pending)])]
    .filter((key) => key !== 'lxc')
    .sort();
  for (const key of keys) process.out(pendingLines(text, key, deletedKeys.includes(key)));
  return 0;
}

/** Declares `pending`, which shows the current settings and the changes that take effect at the next start. */
export function pendingChangesCommand(kind: GuestKind): CommandDeclaration {
  return {
    words: ['pending'],
    implementedBy: kind.type === 'qemu' ? 'PVE::API2::Qemu' : 'PVE::API2::LXC',
    arguments: [vmidArgument(kind)],
    options: [],
    description: `Show the configuration of a ${guestWord(kind)} and the changes that take effect at its next start.`,
    run: (process, { text: { vmid = '' } }) =>
      catchPveError(process, () => syncProgram(() => showPending(process, kind, vmid))),
  };
}

/** Formats a value, indenting nested values by one tab per level (upstream `$print_recursive_hash`). */
function valueLines(key: string, value: ApiValue, indent = ''): string {
  if (value === undefined) return '';
  if (!isObject(value)) return `${indent}${key}: ${value}\n`;
  return `${indent}${key}:\n${objectLines(value, `${indent}\t`)}`;
}

function objectLines(object: ApiObject, indent: string): string {
  const keys = Object.keys(object).sort();
  return keys.map((key) => valueLines(key, object[key], indent)).join('');
}

function showStatus(process: Process, kind: GuestKind, vmid: string, isVerbose: boolean): number {
  const { ctx, host, out } = process;
  requireGuest(process, kind, vmid);
  if (!isVerbose) {
    out(`status: ${detailedStatusOf(process, vmid)}\n`);
    return 0;
  }
  // CPU usage needs two samples, so the CLI tools omit it.
  const { cpu: _, ...status } = currentStatus(ctx.world, host, kind.type, vmid);
  out(objectLines(status, ''));
  return 0;
}

/** Declares `status`, which shows whether a guest is running. */
export function statusCommand(kind: GuestKind): CommandDeclaration {
  return {
    words: ['status'],
    implementedBy: `PVE::CLI::${kind.tool}`,
    arguments: [vmidArgument(kind)],
    options: [
      { name: 'verbose', type: 'boolean', description: 'Also show details such as memory usage and uptime.' },
    ],
    description: `Show whether a ${guestWord(kind)} is running.`,
    run: (process, { text: { vmid = '', verbose } }) =>
      catchPveError(process, () => syncProgram(() => showStatus(process, kind, vmid, verbose === '1'))),
  };
}

/** Declares `config`, which shows the settings of a guest or of one of its snapshots. */
export function configCommand(kind: GuestKind): CommandDeclaration {
  return {
    words: ['config'],
    implementedBy: kind.type === 'qemu' ? 'PVE::API2::Qemu' : 'PVE::API2::LXC::Config',
    arguments: [vmidArgument(kind)],
    options: [
      {
        name: 'current',
        type: 'boolean',
        description: 'Show the values that are in effect now, without pending changes.',
      },
      {
        name: 'snapshot',
        type: 'string',
        maxLength: 40,
        description: 'Show the configuration that was saved with this snapshot.',
      },
    ],
    description: `Show the configuration of a ${guestWord(kind)}.`,
    run: (process, { text: { vmid = '', ...selection } }) =>
      catchPveError(process, () => syncProgram(() => showConfig(process, kind, vmid, selection))),
  };
}
