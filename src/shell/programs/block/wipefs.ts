/** `wipefs`: shows and erases the signatures of file systems, pools and partition tables (util-linux 2.41). */

import { emitOverwritten } from '#simulator/os/disks/block-devices.ts';
import { isBusy, rereadUnlessBusy } from '../../block-devices/busy.ts';
import type { BlockNode } from '../../block-devices/nodes.ts';
import { probedNode } from '../../block-devices/operand.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import { declareOptions, type Options, parseOptions } from '../options.ts';
import { columnsTable, type Row } from './columns-table.ts';
import { type DeviceSignature, signaturesOn } from './signatures.ts';
import { UNSIMULATED } from './unsimulated-options.ts';

const OPTIONS = declareOptions(
  '-a/--all',
  '-f/--force',
  '-n/--no-act',
  '-q/--quiet',
  '-t/--types=',
  '-o/--offset=',
  '-i/--noheadings',
);
const COLUMNS = [
  { name: 'DEVICE', minWidth: 5 },
  { name: 'OFFSET', minWidth: 5 },
  { name: 'TYPE', minWidth: 4 },
  { name: 'UUID', minWidth: 4 },
  { name: 'LABEL', minWidth: 5 },
];
const OFFSET_DIGITS = 8;

/** Filters signatures by `--types` and `--offset`. */
function selectSignatures(
  signatures: readonly DeviceSignature[],
  options: Options,
): readonly DeviceSignature[] {
  const types = options.value('types')?.split(',');
  const offset = options.value('offset');
  return signatures.filter(
    (signature) =>
      (types === undefined || types.includes(signature.type)) &&
      (offset === undefined || Number(offset) === signature.offset),
  );
}

function refuse(process: Process, path: string, reason: string): undefined {
  process.err(`wipefs: error: ${path}: probing initialization failed: ${reason}\n`);
}

/** Opens the device. Erasing needs exclusive access, unless it is forced or a dry run. */
function openDevice(
  process: Process,
  path: string,
  isErasing: boolean,
  options: Options,
): BlockNode | undefined {
  const { world } = process.ctx;
  const node = probedNode(process, path);
  if (!node) return refuse(process, path, 'No such file or directory');
  const allowsBusy = !isErasing || options.has('force') || options.has('no-act');
  // Linux grants exclusive access to a regular file even if it is open.
  if (!allowsBusy && node.device?.kind !== 'file' && isBusy(world, process.host, node.path))
    return refuse(process, path, 'Device or resource busy');
  return node;
}

function erase(
  process: Process,
  path: string,
  node: BlockNode,
  signatures: readonly DeviceSignature[],
  options: Options,
): void {
  const { ctx, host } = process;
  for (const { offset, type, bytes } of signatures) {
    const isDone = !options.has('no-act') && node.device !== undefined;
    if (isDone) emitOverwritten(ctx, host, node.device, offset, offset + bytes.length);
    if (options.has('quiet')) continue;
    const hexOffset = offset.toString(16).padStart(OFFSET_DIGITS, '0');
    const shown = bytes.map((byte) => byte.toString(16).padStart(2, '0')).join(' ');
    process.out(`${path}: ${bytes.length} bytes were erased at offset 0x${hexOffset} (${type}): ${shown}\n`);
  }
  const hadTable = signatures.some(({ type }) => type === 'gpt' || type === 'PMBR');
  if (!hadTable || options.has('no-act') || !node.disk) return;
  const isRead = rereadUnlessBusy(ctx, host, node.disk.device);
  const result = isRead ? 'Success' : 'Device or resource busy';
  if (!options.has('quiet')) process.out(`${path}: calling ioctl to re-read partition table: ${result}\n`);
}

/** Builds the table rows for a device's signatures. Only the first of the many ZFS signatures is listed. */
function listRows(node: BlockNode, signatures: readonly DeviceSignature[]): readonly Row[] {
  const listed = signatures.filter(
    ({ type }, at) =>
      type !== 'zfs_member' || signatures.findIndex((signature) => signature.type === type) === at,
  );
  return listed.map(({ offset, type, uuid, label }) => ({
    cells: [node.name, `0x${offset.toString(16)}`, type, uuid, label],
  }));
}

function runWipefs(process: Process): number {
  const parsed = parseOptions(OPTIONS, process.args, { missing: UNSIMULATED.wipefs });
  if (!parsed.ok || parsed.options.operands.length === 0) {
    const reason = parsed.ok ? 'no device specified' : parsed.message;
    process.err(`wipefs: ${reason}\nTry 'wipefs --help' for more information.\n`);
    return 1;
  }
  const { options } = parsed;
  const isErasing = options.has('all') || options.has('offset');
  const rows: Row[] = [];
  let exitCode = 0;
  for (const path of options.operands) {
    const node = openDevice(process, path, isErasing, options);
    if (!node) {
      exitCode = 1;
      continue;
    }
    const signatures = selectSignatures(signaturesOn(process.ctx.world, process.host, node), options);
    if (isErasing) erase(process, path, node, signatures, options);
    else rows.push(...listRows(node, signatures));
  }
  const hasHeadings = !options.has('noheadings');
  if (rows.length > 0) process.out(columnsTable(COLUMNS, rows, { hasHeadings }));
  return exitCode;
}

export const wipefs: Program = {
  name: 'wipefs',
  directory: '/usr/sbin',
  summary: { de: 'Signaturen auf Geräten zeigen und löschen', en: 'show and erase signatures on devices' },
  run: (process) => syncProgram(() => runWipefs(process)),
};
