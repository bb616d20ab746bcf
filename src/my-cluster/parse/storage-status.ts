/** Parses the state and fill level of storages, from `pvesm status` and `/cluster/resources`. */

import { LIMITS } from '../limits.ts';
import { plainCommand } from './commands.ts';
import { addFlaw, type Context, noteOtherNode, type Reader } from './context.ts';
import { checkHealth } from './health.ts';
import type { StorageState } from './storage-facts.ts';

interface StorageRow {
  readonly output: 'pvesm' | 'api';
  readonly line: number;
  readonly host?: string;
  readonly id: string;
  readonly type: string;
  readonly status: string;
  /** In bytes; NaN if a figure is not a number. */
  readonly sizes?: { readonly total: number; readonly used: number; readonly available: number };
}

/** Types that hand out whole devices, and so report no size. */
const SIZELESS_TYPE = /^(?:iscsi|iscsidirect|esxi)$/;
/** The share that a file system may reserve for root. It counts as neither used nor available. */
const RESERVED_SHARE = 0.06;
const ROW = /^([a-z][\w.-]*) ([a-z][\w-]*) (\S+) (.+)/i;

function addUsage(
  context: Context,
  state: StorageState,
  { output, line, host, id, sizes }: StorageRow,
): void {
  if (!sizes || SIZELESS_TYPE.test(state.type)) return;
  const { total, used, available } = sizes;
  if (!(total > 0 && used >= 0 && available >= 0)) {
    addFlaw(context, { kind: 'fillLevel', line, host, text: id });
    return;
  }
  const free = Math.max(0, Math.min(available, total - used));
  const isOnlyReserve = total - used - free <= RESERVED_SHARE * total && free > RESERVED_SHARE * total;
  state.usage.set(`${output} ${host ?? line}`, {
    host,
    totalMib: Math.ceil(total / 2 ** 20),
    freeMib: Math.floor(free / 2 ** 20),
    usedPercent: Math.floor(Math.round((10_000 * (isOnlyReserve ? used : total - free)) / total) / 100),
  });
}

export function addStorageRow(context: Context, row: StorageRow): void {
  const { storageStates } = context.paste;
  const { output, line, host, id, type, status } = row;
  checkHealth(context, 'storage', status, { number: line, text: `${id}: ${status}`, host, subject: id });
  if (storageStates.size > LIMITS.guests) return;
  const state = storageStates.get(id) ?? {
    type,
    activeOn: new Set(),
    inactiveOn: new Set(),
    usage: new Map(),
  };
  storageStates.set(id, state);
  state.type = type;
  if (output === 'pvesm') {
    noteOtherNode(context, `storage ${id}`, `${status} ${row.sizes?.total}`, line);
    if (status === 'inactive') state.inactiveOn.add(host);
    else if (host !== undefined) state.inactiveOn.delete(host);
    state.activeOn[status === 'active' ? 'add' : 'delete'](host);
  } else if (status === 'unknown' && !state.activeOn.has(host)) state.inactiveOn.add(host);
  if (status === 'active' || status === 'available') addUsage(context, state, row);
}

export const readStorageStatus: Reader = (context, { text, number: line }) => {
  const read = { format: 'pvesm status', count: 1 } as const;
  if (text.startsWith('Name Type Status Total')) {
    const command = plainCommand(context.command);
    context.paste.listsAllStorages ||= command === 'pvesm status' || !/\bpvesm\b/.test(command);
    return read;
  }
  const [, id, type = '', status = '', rest = ''] = ROW.exec(text) ?? [];
  const figures = rest.split(' ');
  const [total = 0, used = 0, available = 0] = [0, 1, 2].map((at) => Number(figures[at]) * 1024);
  const hasFigures = Number.isFinite(total + used + available);
  const hasStatus = /^(?:active|inactive|disabled)$/.test(status);
  const isInTable = context.paste.read.at(-1)?.format === read.format;
  if (id === undefined || !(isInTable ? hasFigures || hasStatus : hasFigures && hasStatus)) return undefined;
  // The percentage is rounded, so it counts only where it contradicts the figures.
  const printed = (Number.parseFloat(figures[3] ?? '') / 100) * total;
  const sizes = { total, used: printed > used + total / 100 ? printed : used, available };
  addStorageRow(context, { output: 'pvesm', line, host: context.host, id, type, status, sizes });
  return read;
};
