/** `mkfs.ext4`: makes a file system (e2fsprogs 1.47.2). */

import { makeFileSystem } from '#simulator/os/disks/disk-file-systems.ts';
import { ext4Geometry } from '#simulator/os/disks/ext4.ts';
import { hasReadableTable } from '#simulator/os/disks/partition-tables.ts';
import { isBusy, rereadUnlessBusy } from '../../block-devices/busy.ts';
import type { BlockNode } from '../../block-devices/nodes.ts';
import { nodeNamed, rejectIfPresent } from '../../block-devices/operand.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { declareOptions, type Options, parseOptions } from '../options.ts';
import { E2FSPROGS, newFileSystemText } from './ext4-text.ts';
import { UNSIMULATED } from './unsimulated-options.ts';

const NAME = 'mkfs.ext4';
const VERSION = `mke2fs ${E2FSPROGS}\n`;
/** Options that change the layout or request a dry run, which are not simulated. */
const UNSIMULATED_LETTERS = ['n', 'm', 'b', 'i', 'I', 'N', 'O', 'E', 'T', 'U'] as const;
const OPTIONS = declareOptions(
  '-q',
  '-F',
  '-v',
  '-n',
  '-V',
  '-L=',
  '-m=',
  '-b=',
  '-i=',
  '-I=',
  '-N=',
  '-O=',
  '-E=',
  '-T=',
  '-U=',
);

function progressText(bytes: number, uuid: string): string {
  const { journalBlocks } = ext4Geometry(bytes);
  const done = 'done                            \n';
  return [
    newFileSystemText(bytes, uuid),
    `\nAllocating group tables: ${done}Writing inode tables: ${done}`,
    ...(journalBlocks > 0 ? [`Creating journal (${journalBlocks} blocks): done\n`] : []),
    'Writing superblocks and filesystem accounting information: done\n\n',
  ].join('');
}

/** The warning that mke2fs prints about existing content. */
function warningOf(path: string, { contents, disk, type }: BlockNode): string | undefined {
  if (contents) {
    const label = contents.label === '' ? '' : ` labelled '${contents.label}'`;
    return `${path} contains a ${contents.type} file system${label}\n`;
  }
  return type === 'disk' && disk && hasReadableTable(disk)
    ? `Found a gpt partition table in ${path}\n`
    : undefined;
}

function refusalOf(
  process: Process,
  path: string,
  { mountPoints, path: node }: BlockNode,
): string | undefined {
  const refused = 'will not make a filesystem here!\n';
  if (mountPoints.length > 0) return `${path} is mounted; ${refused}`;
  const busy = isBusy(process.ctx.world, process.host, node);
  return busy ? `${path} is apparently in use by the system; ${refused}` : undefined;
}

function make(process: Process, node: BlockNode, options: Options): number {
  if (!node.device) return 1;
  const made = makeFileSystem(process.ctx, process.host, node.device, options.value('L') ?? '');
  if (!made) return 1;
  if (node.type === 'disk' && node.disk) rereadUnlessBusy(process.ctx, process.host, node.disk.device);
  if (!options.has('q')) process.out(progressText(node.sizeBytes, made.uuid));
  return 0;
}

function* runMkfs(process: Process): ProgramRun {
  const parsed = parseOptions(OPTIONS, process.args, { missing: UNSIMULATED.mkfs });
  const [typed] = parsed.ok ? parsed.options.operands : [];
  if (!parsed.ok || typed === undefined) {
    const reason = parsed.ok ? '' : `${NAME}: ${parsed.message}\n`;
    process.err(`${reason}Usage: ${NAME} [-F] [-q] [-L volume-label] device\n`);
    return 1;
  }
  const { options } = parsed;
  const unsimulated = UNSIMULATED_LETTERS.find((letter) => options.has(letter));
  if (unsimulated !== undefined) {
    process.err(`${NAME}: -${unsimulated}: not simulated yet\n`);
    return 1;
  }
  if (!options.has('q')) process.err(VERSION);
  const node = nodeNamed(process, typed);
  if (!node?.device) {
    rejectIfPresent(process, typed);
    process.err(`The file ${typed} does not exist and no size was specified.\n`);
    return 1;
  }
  const refusal = refusalOf(process, typed, node);
  if (refusal !== undefined) {
    process.err(refusal);
    return 1;
  }
  const warning = options.has('F') ? undefined : warningOf(typed, node);
  if (warning !== undefined && process.isTty && !process.hasPipedInput) {
    process.out(warning);
    const answer = yield* process.ask('Proceed anyway? (y,N) ');
    if (!/^y/i.test(answer ?? '')) return 1;
  }
  return make(process, node, options);
}

export const mkfsExt4: Program = {
  name: NAME,
  directory: '/usr/sbin',
  summary: { de: 'ein ext4-Dateisystem anlegen', en: 'create an ext4 file system' },
  run: runMkfs,
};
