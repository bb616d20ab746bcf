/** Create: ZFS, as `zpool create` and `pvesm add` do it. */

import { type DiskRow, diskRows } from '../../../../shell/api/disks.ts';
import { bytesText } from '../../../../simulator/os/amounts.ts';
import type { Form, FormValues, Note, Option, Order, Tool } from '../panel.ts';
import type { Viewer } from '../viewer.ts';
import { toolOf } from './lines.ts';

interface Level extends Option {
  /** Fewest disks it is made of. */
  readonly least: number;
  readonly vdevs: (disks: readonly string[]) => string;
}

const oneGroup = (word: string) => (disks: readonly string[]) => `${word} ${disks.join(' ')}`;

/** Pairs of disks, each a mirror. */
function pairs(disks: readonly string[]): string {
  return disks.flatMap((disk, at) => (at % 2 === 0 ? ['mirror', disk] : [disk])).join(' ');
}

function levelsIn({ text }: Viewer): readonly Level[] {
  return [
    { value: 'single', label: text('singleDisk'), least: 1, vdevs: (disks) => disks.join(' ') },
    { value: 'mirror', label: 'Mirror', least: 2, vdevs: oneGroup('mirror') },
    { value: 'raid10', label: 'RAID10', least: 4, vdevs: pairs },
    { value: 'raidz', label: 'RAIDZ', least: 3, vdevs: oneGroup('raidz') },
    { value: 'raidz2', label: 'RAIDZ2', least: 4, vdevs: oneGroup('raidz2') },
    { value: 'raidz3', label: 'RAIDZ3', least: 5, vdevs: oneGroup('raidz3') },
  ];
}

function chosenDisks(disks: readonly DiskRow[], values: FormValues): string[] {
  return disks.filter(({ devpath }) => values[devpath] === '1').map(({ by_id_link }) => by_id_link);
}

function countNotes({ text }: Viewer, level: Level | undefined, count: number): Note[] {
  if (level === undefined) return [];
  const isOdd = level.value === 'raid10' && count % 2 === 1;
  const isSingle = level.value === 'single' && count !== 1;
  if (isOdd) return [{ mark: 'error', text: text('evenDisks') }];
  if (count >= level.least && !isSingle) return [];
  return [{ mark: 'error', text: text('disksNeeded', { level: level.label, count: level.least }) }];
}

function createOrder(viewer: Viewer, node: string): Order | undefined {
  const { world, text } = viewer;
  const free = diskRows(world, node).filter(({ used }) => used === undefined);
  if (free.length === 0) return undefined;
  const levels = levelsIn(viewer);
  const levelOf = ({ level }: FormValues) => levels.find(({ value }) => value === level);
  const form: Form = {
    title: `${text('create')}: ZFS`,
    fields: [
      {
        kind: 'text',
        name: 'name',
        label: text('name'),
        value: '',
        isRequired: true,
        pattern: '[a-zA-Z][a-zA-Z0-9_.\\-]*',
      },
      { kind: 'switch', name: 'storage', label: text('addStorage'), value: '1' },
      { kind: 'choice', name: 'level', label: 'RAID Level', value: 'mirror', options: levels },
      { kind: 'number', name: 'ashift', label: 'ashift', value: '12', minimum: 9, maximum: 16 },
      ...free.map(({ devpath, size, serial }) => ({
        kind: 'switch' as const,
        name: devpath,
        label: `${devpath} · ${bytesText(size)} · ${serial}`,
        value: '0',
      })),
    ],
    submit: text('create'),
    notesFor: (values) => countNotes(viewer, levelOf(values), chosenDisks(free, values).length),
    linesFor: (values) => {
      const { name = '', ashift = '12', storage } = values;
      const vdevs = levelOf(values)?.vdevs(chosenDisks(free, values)) ?? '';
      const create = `zpool create -o ashift=${ashift} -O compression=on ${name} ${vdevs}`;
      return [storage === '1' ? `${create} && pvesm add zfspool ${name} --pool ${name}` : create];
    },
  };
  return { kind: 'ask', host: node, form };
}

export function zfsTools(viewer: Viewer, node: string): Tool[] {
  return [toolOf(`${viewer.text('create')}: ZFS`, createOrder(viewer, node))];
}
