/** The web interface's Add, Edit and Remove dialogs under Datacenter > Storage. */
import type { ShellWorld } from '#shell/types.ts';
import { splitList } from '#simulator/settings/values.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import { unsupportedContent } from '#simulator/storage/edit.ts';
import { type Action, type Context, confirmation, fillForm } from '../../action.ts';
import { changedOptions, commandLine, readArguments } from '../../command-line.ts';
import type { Values } from '../../form.ts';
import type { Label } from '../../labels.ts';
import { DATACENTER } from '../../menus.ts';
import { CONTENT_TYPES, storageForm } from './storage-form.ts';

const PAGE = { resource: DATACENTER, page: 'storage' } as const;
const SWITCHES = ['sparse', 'shared', 'krbd'];

function selectedStorage({ world, host, row }: Context) {
  return storagesOf(world, host).find(({ id }) => id === row);
}

/** Converts field values to `pvesm` options. A switch that is off becomes an empty value, which omits the option. */
function toOptions(values: Values): Values {
  const sorted = (list: string | undefined) => splitList(list).sort().join();
  return {
    content: sorted(values.content),
    ...Object.fromEntries(SWITCHES.map((name) => [name, values[name] === '1' ? '1' : ''])),
    blocksize: values.blocksize ?? '',
    nodes: sorted(values.nodes),
    disable: values.enable === '1' ? '' : '1',
  };
}

/** Converts `pvesm` options to field values. Returns undefined if a list has an item that the dialog does not offer. */
function toValues({ disable, ...options }: Values, world: ShellWorld): Values | undefined {
  const { content = 'images', nodes } = options;
  const isOffered =
    splitList(content).length > 0 &&
    splitList(content).every((kind) => CONTENT_TYPES.includes(kind)) &&
    splitList(nodes).every((node) => world.hardware.hosts[node]?.role === 'pve');
  if (!isOffered) return undefined;
  const entries = Object.entries(options).map(([name, value]) => {
    if (SWITCHES.includes(name)) return [name, value || '0'];
    return [name, name === 'content' || name === 'nodes' ? splitList(value).join() : value];
  });
  const enable = disable === undefined ? {} : { enable: disable === '1' ? '0' : '1' };
  return { ...Object.fromEntries(entries), ...enable };
}

interface StorageType {
  readonly type: string;
  readonly label: Label;
  /** The options specific to this storage type. The first is required. */
  readonly options: readonly [string, ...string[]];
  readonly switches: readonly string[];
  /** The command's default values, where they differ from the dialog's. */
  readonly defaults?: Values;
}

function addAction({ type, label, options, switches, defaults }: StorageType): Action {
  const id = `storage.add.${type}`;
  const [source] = options;
  const syntax = { options: [...options, 'content', 'nodes'], switches: [...switches, 'disable'] };
  return {
    id,
    label,
    menu: 'add',
    form: (context) => storageForm(context, type),
    request: ({ host }, values) => ({
      host,
      line: commandLine(['pvesm', 'add', type, values.storage ?? ''], {
        [source]: values[source],
        ...toOptions(values),
      }),
    }),
    recognize({ host, words }, world) {
      const given = readArguments(words, `pvesm add ${type}`, syntax);
      const [storage, ...others] = given?.positional ?? [];
      if (!given?.options[source] || storage === undefined || others.length > 0) return undefined;
      if (unsupportedContent(type, given.options.content).length > 0) return undefined;
      const values = toValues({ storage, ...defaults, ...given.options }, world);
      return values && [{ host, ...PAGE, action: id, values }];
    },
  };
}

const TYPES: readonly StorageType[] = [
  {
    type: 'dir',
    label: 'directory',
    options: ['path'],
    switches: ['shared'],
    defaults: { content: 'images,rootdir' },
  },
  { type: 'rbd', label: 'storage.rbd', options: ['pool'], switches: ['krbd'] },
  { type: 'zfspool', label: 'page.zfs', options: ['pool', 'blocksize'], switches: ['sparse'] },
];

/** The Add action for each storage type. */
export const ADD_STORAGE: Readonly<Record<string, Action>> = Object.fromEntries(
  TYPES.map((one) => [one.type, addAction(one)]),
);

export const editStorage: Action = {
  id: 'storage.edit',
  label: 'edit',
  needsRow: true,
  isEnabled: (context) => selectedStorage(context) !== undefined,
  form(context) {
    const storage = selectedStorage(context);
    return storage
      ? storageForm(context, storage.type, storage)
      : {
          title: context.text('edit'),
          fields: [],
          notes: [{ mark: 'error', text: `storage '${context.row}' does not exist` }],
          submit: context.text('ok'),
        };
  },
  request(context, values) {
    const before = fillForm(editStorage, context, {})?.values ?? {};
    const options = changedOptions(toOptions(before), toOptions(values));
    return { host: context.host, line: commandLine(['pvesm', 'set', context.row ?? ''], options) };
  },
  recognize({ host, words }, world) {
    const syntax = {
      options: ['content', 'nodes', 'blocksize', 'delete'],
      switches: [...SWITCHES, 'disable'],
    };
    const given = readArguments(words, 'pvesm set', syntax);
    const [row, ...others] = given?.positional ?? [];
    if (!given || row === undefined || others.length > 0) return undefined;
    const values = row === 'local' && 'nodes' in given.options ? undefined : toValues(given.options, world);
    return values && [{ host, ...PAGE, row, action: 'storage.edit', values }];
  },
};

export const removeStorage: Action = {
  id: 'storage.remove',
  label: 'remove',
  needsRow: true,
  isEnabled: (context) => selectedStorage(context) !== undefined,
  form: (context) => confirmation(context, context.text('removeEntry', { entry: context.row ?? '' })),
  request: ({ host, row = '' }) => ({ host, line: commandLine(['pvesm', 'remove', row]) }),
  recognize({ host, words }) {
    const row = readArguments(words, 'pvesm remove')?.positional[0];
    return row === undefined ? undefined : [{ host, ...PAGE, row, action: 'storage.remove' }];
  },
};
