/** `blkid`: prints the type, label and UUID of block devices (util-linux 2.41). */

import { hasReadableTable } from '#simulator/os/disks/partition-tables.ts';
import { type BlockNode, blockNodes, flattenBlockNodes } from '../../block-devices/nodes.ts';
import { probedNode } from '../../block-devices/operand.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import { declareOptions, noteIgnored, type Options, parseOptions } from '../options.ts';
import { UNSIMULATED } from './unsimulated-options.ts';

const OPTIONS = declareOptions('-s=', '-o=', '-t=', '-L=', '-U=', '-p', '-c=', '-g', '-k', '-l', '-n=');
/** Exit code when no device matches. */
const EXIT_NOT_FOUND = 2;

type Tag = readonly [name: string, value: string];

function tagsOf({ contents, partition, disk, type }: BlockNode): readonly Tag[] {
  const table = type === 'disk' && !contents && disk && hasReadableTable(disk) ? disk.table : undefined;
  const values: readonly (readonly [string, string | undefined])[] = [
    ['LABEL', contents?.label || undefined],
    ['UUID', contents?.uuid || undefined],
    ['UUID_SUB', contents?.subUuid],
    ['BLOCK_SIZE', contents?.blockBytes === undefined ? undefined : String(contents.blockBytes)],
    ['TYPE', contents?.type],
    ['PTUUID', table?.diskGuid.toLowerCase()],
    ['PTTYPE', table && 'gpt'],
    ['PARTLABEL', partition?.name || undefined],
    ['PARTUUID', partition?.guid.toLowerCase()],
  ];
  return values.flatMap(([name, value]) => (value === undefined ? [] : [[name, value] as const]));
}

function formatDevice(node: BlockNode, tags: readonly Tag[], form: string): string {
  switch (form) {
    case 'value':
      return tags.map(([, value]) => `${value}\n`).join('');
    case 'device':
      return `${node.shownPath}\n`;
    case 'export':
      return [`DEVNAME=${node.shownPath}\n`, ...tags.map(([name, value]) => `${name}=${value}\n`)].join('');
    default:
      return `${node.shownPath}: ${tags.map(([name, value]) => `${name}="${value}"`).join(' ')}\n`;
  }
}

/** Returns the tag to search for, from `-t NAME=VALUE`, `-L LABEL` or `-U UUID`. */
function wantedTag(options: Options): Tag | undefined {
  const [name = '', value = ''] = (options.value('t') ?? '').replaceAll('"', '').split(/=(.*)/s);
  if (options.has('t')) return [name, value];
  const label = options.value('L');
  if (label !== undefined) return ['LABEL', label];
  const uuid = options.value('U');
  return uuid === undefined ? undefined : ['UUID', uuid];
}

function selectedNodes(process: Process, options: Options): readonly BlockNode[] {
  const { world } = process.ctx;
  if (options.operands.length === 0) return flattenBlockNodes(blockNodes(world, process.host));
  return options.operands.flatMap((path) => probedNode(process, path) ?? []);
}

function runBlkid(process: Process): number {
  const parsed = parseOptions(OPTIONS, process.args, { missing: UNSIMULATED.blkid });
  if (!parsed.ok) {
    process.err(`blkid: ${parsed.message}\nTry 'blkid --help' for more information.\n`);
    return 4;
  }
  const { options } = parsed;
  noteIgnored(process, options, 'k l n');
  const wanted = wantedTag(options);
  const isOne = options.has('L') || options.has('U');
  const form = isOne ? 'device' : (options.value('o') ?? 'full');
  const names = options.values('s').flatMap((list) => list.split(','));
  const found = selectedNodes(process, options).flatMap((node) => {
    const tags = tagsOf(node);
    const fits =
      wanted === undefined || tags.some(([name, value]) => name === wanted[0] && value === wanted[1]);
    const kept = names.length === 0 ? tags : tags.filter(([name]) => names.includes(name));
    return fits && kept.length > 0 ? [formatDevice(node, kept, form)] : [];
  });
  process.out((isOne ? found.slice(0, 1) : found).join(form === 'export' ? '\n' : ''));
  return found.length > 0 ? 0 : EXIT_NOT_FOUND;
}

export const blkid: Program = {
  name: 'blkid',
  directory: '/usr/sbin',
  summary: {
    de: 'Typ, Label und UUID von Blockgeräten zeigen',
    en: 'show the type, label and UUID of block devices',
  },
  run: (process) => syncProgram(() => runBlkid(process)),
};
