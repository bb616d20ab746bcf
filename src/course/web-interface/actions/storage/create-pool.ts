/** The "Create: ZFS" dialog, which creates a pool and optionally its storage. */
import { diskRows } from '#shell/api/disks.ts';
import type { ShellWorld } from '#shell/types.ts';
import { bytesText } from '#simulator/os/format.ts';
import { splitList } from '#simulator/settings/values.ts';
import { isForNode, storagesOf } from '#simulator/storage/config.ts';
import { poolByName } from '#simulator/zfs/pool-state.ts';
import type { Action, Context } from '../../action.ts';
import { type Field, type Option, optionsFor, type Values } from '../../form.ts';
import { chainLine, namedDisk, storageIdProblem } from './fields.ts';
import { diskCountProblem, readVdevs, vdevArguments } from './raid-levels.ts';

const COMPRESSIONS = ['on', 'off', 'gzip', 'lz4', 'lzjb', 'zle', 'zstd'];
const ASHIFT = { minimum: 9, maximum: 16 };

/**
 * Returns the `pvesm` command that adds the pool's storage for this node only, or extends an existing storage of that
 * name to this node.
 */
function storageCommand(world: ShellWorld, node: string, name: string): string[] {
  const nodes = storagesOf(world, node).find(({ id }) => id === name)?.nodes;
  if (nodes) return ['pvesm', 'set', name, '--nodes', [...nodes, node].sort().join(',')];
  return ['pvesm', 'add', 'zfspool', name, '--pool', name, '--content', 'rootdir,images', '--nodes', node];
}

/**
 * Returns the API's error if the storage cannot be added, which it checks before touching a disk. Proxmox VE does not
 * translate these messages.
 */
function storageProblem({ world, node }: Context, name: string): string | undefined {
  const storage = storagesOf(world, node).find(({ id }) => id === name);
  if (!storage) return undefined;
  if (isForNode(storage, node)) return `Storage ID '${name}' already exists on node ${node}`;
  const [option, wanted, found] =
    storage.type === 'zfspool' ? ['pool', name, storage.properties.pool] : ['type', 'zfspool', storage.type];
  return wanted === found
    ? undefined
    : `Option '${option}' (${wanted}) does not match existing storage configuration '${found}'`;
}

function nameProblem(context: Context, name: string, addsStorage: boolean): string | undefined {
  const { world, node, text } = context;
  if (/^(mirror|raidz|draid|spare|log$)/.test(name)) return text('zfs.reservedName');
  return (
    storageIdProblem(context, name) ??
    (addsStorage ? storageProblem(context, name) : undefined) ??
    (poolByName(world, node, name) && `pool '${name}' already exists on node '${node}'`)
  );
}

function levelOptions({ text }: Context): Option[] {
  const named = (label: string) => ({ value: label.toLowerCase(), label });
  return [
    { value: 'single', label: text('singleDisk') },
    ...['Mirror', 'RAID10', 'RAIDZ', 'RAIDZ2', 'RAIDZ3'].map(named),
    ...['dRAID', 'dRAID2', 'dRAID3'].map((label) => ({ ...named(label), isNotSimulated: true })),
  ];
}

function diskGrid({ world, node, text }: Context, level: string): Field {
  const unused = diskRows(world, node).filter(({ used }) => used === undefined);
  return {
    kind: 'grid',
    name: 'devices',
    label: text('devices'),
    initial: '',
    isRequired: true,
    column: 'wide',
    columns: [text('device'), text('model'), text('serial'), text('size')],
    numberColumn: text('disk.order'),
    options: unused.map(({ devpath, model, serial, size }) => ({
      value: devpath,
      label: devpath,
      cells: [devpath, model, serial, bytesText(size)],
    })),
    hint: unused.length === 0 ? text('disk.noneUnused') : undefined,
    validate: (devices) => diskCountProblem(level, splitList(devices).length),
  };
}

/** Sorts the selected disks by the Order column, and then by path as the grid lists them. */
function orderedDevices(devices: string | undefined): string[] {
  return splitList(devices)
    .map((item) => item.split(':'))
    .sort(([a = '', first], [b = '', second]) => Number(first ?? 0) - Number(second ?? 0) || (a < b ? -1 : 1))
    .map(([path = '']) => path);
}

/**
 * Consumes the `-o` and `-O` options at the start of `words` and returns them as field values. Undefined if the
 * dialog has no field for one.
 */
function readProperties(words: string[]): Values | undefined {
  const values: Record<string, string> = {};
  while (words[0]?.startsWith('-')) {
    const [option, property = ''] = words.splice(0, 2);
    const [name, value = ''] = property.split('=');
    const isAshift = Number(value) >= ASHIFT.minimum && Number(value) <= ASHIFT.maximum;
    if (option === '-o' && name === 'ashift' && isAshift) values.ashift = value;
    else if (option === '-O' && name === 'compression' && COMPRESSIONS.includes(value))
      values.compression = value;
    else return undefined;
  }
  return values;
}

export const createPool: Action = {
  id: 'zfs.create',
  label: 'zfs.create',
  showsTask: true,
  readsChain: true,
  form(context, { add_storage: addsStorage, raidlevel = 'single' }) {
    const { text } = context;
    const choice = { kind: 'choice', column: 'right', isRequired: true } as const;
    return {
      title: text('zfs.create'),
      fields: [
        {
          kind: 'text',
          name: 'name',
          label: text('name'),
          initial: '',
          isRequired: true,
          validate: (name) => nameProblem(context, name, addsStorage !== '0'),
        },
        { kind: 'switch', name: 'add_storage', label: text('addStorage'), initial: '1' },
        {
          ...choice,
          name: 'raidlevel',
          label: 'RAID Level',
          initial: 'single',
          options: levelOptions(context),
        },
        {
          ...choice,
          name: 'compression',
          label: text('zfs.compression'),
          initial: 'on',
          options: optionsFor(COMPRESSIONS),
        },
        { ...choice, kind: 'number', name: 'ashift', label: 'ashift', initial: '12', ...ASHIFT },
        diskGrid(context, raidlevel),
      ],
      notes: [{ mark: 'info', text: text('zfs.hardwareRaid') }],
      submit: text('create'),
    };
  },
  request({ world, node }, { name = '', raidlevel = '', devices, ashift, compression, add_storage }) {
    const disks = diskRows(world, node);
    const links = orderedDevices(devices).map(
      (path) => disks.find(({ devpath }) => devpath === path)?.by_id_link ?? path,
    );
    const properties = ['-o', `ashift=${ashift}`, '-O', `compression=${compression}`];
    const create = ['zpool', 'create', ...properties, name, ...vdevArguments(raidlevel, links)];
    const line = chainLine(add_storage === '1' ? [create, storageCommand(world, node, name)] : [create]);
    return { host: node, line, task: { type: 'zfscreate', id: name } };
  },
  recognize({ host, words: [program, verb, ...words], chain }, world) {
    const properties = program === 'zpool' && verb === 'create' ? readProperties(words) : undefined;
    const [name = '', ...vdevs] = words;
    const layout = properties && readVdevs(vdevs);
    if (!layout) return undefined;
    const disks = layout.disks.flatMap((word) => namedDisk({ world, host }, word) ?? []);
    const addsStorage = chain.length > 0;
    if (disks.length < layout.disks.length) return undefined;
    if (addsStorage && chainLine(chain) !== chainLine([storageCommand(world, host, name)])) return undefined;
    const paths = disks.map(({ device }) => `/dev/${device}`);
    const isInOrder = orderedDevices(paths.join()).join() === paths.join();
    const values = {
      name,
      add_storage: addsStorage ? '1' : '0',
      raidlevel: layout.level,
      ...properties,
      devices: (isInOrder ? paths : paths.map((path, at) => `${path}:${at + 1}`).sort()).join(),
    };
    return [{ host, resource: `node/${host}`, page: 'zfs', action: 'zfs.create', values }];
  },
};
