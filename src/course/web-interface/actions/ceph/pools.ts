/** The web interface's Create and Edit dialogs under Node > Ceph > Pools. */
import type { PoolSettings } from '#simulator/ceph/types.ts';
import type { Action, Context } from '../../action.ts';
import { type Arguments, commandLine, readArguments } from '../../command-line.ts';
import { type Field, type Form, optionsFor, type Values } from '../../form.ts';
import { reachableCluster } from './state.ts';

const MODES = ['warn', 'on', 'off'];
const SETTINGS = ['size', 'min_size', 'pg_autoscale_mode', 'pg_num'];
const NEW_POOL = { size: 3, minSize: 2, pgCount: 128, autoscale: 'on' } as const;
const SIZE = { minimum: 2, maximum: 7 };
const GROUPS = { minimum: 1, maximum: 32_768 };

/** Returns the allowed range of `min_size`. Only an existing pool may be set to 1. */
function minSizeRange(isNew: boolean) {
  return { ...SIZE, minimum: isNew ? 2 : 1 };
}

/**
 * Validates a pool name and returns the API's error message. A leading hyphen is rejected too, because the command
 * would read it as an option.
 */
function nameProblem(name: string): string | undefined {
  return /^-|[:/\s]/.test(name) ? 'value does not match the regex pattern' : undefined;
}

function selectedPool(context: Context) {
  return reachableCluster(context)?.pools.find(({ name }) => name === context.row);
}

function poolForm(context: Context, values: Values, existing?: Omit<PoolSettings, 'application'>): Form {
  const { text, row = '' } = context;
  const pool = existing ?? NEW_POOL;
  const size = Number(values.size ?? pool.size);
  const half = Math.round(size / 2);
  const proposedMinSize = size !== pool.size && half > 1 ? half : pool.minSize;
  const minSize = Number(values.min_size ?? proposedMinSize);
  const number = (name: string, label: string, initial: number) =>
    ({ kind: 'number', name, label, initial: String(initial), isRequired: true }) as const;
  const other = (name: string, label: string, initial = ''): Field => {
    return { kind: 'text', name, label, initial, isNotSimulated: true, isAdvanced: true };
  };
  const name = { name: 'name', label: text('name'), isRequired: true };
  const addsStorage: Field = {
    kind: 'switch',
    name: 'add_storages',
    label: text('ceph.addAsStorage'),
    initial: '1',
    column: 'right',
  };
  const warning = minSize === 1 ? 'ceph.minSizeOne' : minSize < size / 2 ? 'ceph.minSizeLow' : undefined;
  return {
    title: `${text(existing ? 'edit' : 'create')}: ${text('ceph.pool')}`,
    fields: [
      existing
        ? { ...name, kind: 'fact', initial: row }
        : { ...name, kind: 'text', initial: '', validate: nameProblem },
      { ...number('size', text('size'), pool.size), ...SIZE },
      {
        kind: 'choice',
        name: 'pg_autoscale_mode',
        label: text('ceph.pgAutoscaler'),
        initial: pool.autoscale,
        isRequired: true,
        options: optionsFor(MODES),
        column: 'right',
      },
      ...(existing ? [] : [addsStorage]),
      {
        ...number('min_size', text('ceph.minSize'), proposedMinSize),
        ...minSizeRange(!existing),
        isAdvanced: true,
      },
      other('crush_rule', 'Crush Rule', 'replicated_rule'),
      { ...number('pg_num', '# of PGs', pool.pgCount), ...GROUPS, isAdvanced: true },
      { ...other('target_size_ratio', text('ceph.targetRatio')), column: 'right' },
      { ...other('target_size', text('ceph.targetSize')), column: 'right' },
      { ...other('pg_num_min', 'Min. # of PGs'), column: 'right' },
    ],
    notes: warning ? [{ mark: 'warning', text: text(warning) }] : [],
    submit: text(existing ? 'ok' : 'create'),
  };
}

function fitsDialog({ size, min_size, pg_num, pg_autoscale_mode = 'on' }: Values, isNew: boolean): boolean {
  const isWithin = (value: string | undefined, { minimum, maximum }: typeof SIZE) =>
    value === undefined || (Number(value) >= minimum && Number(value) <= maximum);
  return (
    isWithin(size, SIZE) &&
    isWithin(min_size, minSizeRange(isNew)) &&
    isWithin(pg_num, GROUPS) &&
    MODES.includes(pg_autoscale_mode)
  );
}

export const createCephPool: Action = {
  id: 'ceph.pool.create',
  label: 'create',
  showsTask: true,
  isEnabled: (context) => reachableCluster(context) !== undefined,
  form: (context, values) => poolForm(context, values),
  request({ node }, { name = '', size, min_size, pg_num, pg_autoscale_mode, add_storages }) {
    const options = { size, min_size, pg_num, pg_autoscale_mode, add_storages };
    const line = commandLine(['pveceph', 'pool', 'create', name], options);
    return { host: node, line };
  },
  recognize({ host, words }) {
    const given = readArguments(words, 'pveceph pool create', {
      options: SETTINGS,
      switches: ['add_storages'],
    });
    const name = given?.positional[0];
    if (!given || name === undefined || !fitsDialog(given.options, true)) return undefined;
    const keepsMinSize: Values = Number(given.options.size) > 4 ? { min_size: String(NEW_POOL.minSize) } : {};
    const values = { name, ...keepsMinSize, add_storages: '0', ...given.options };
    return [{ host, resource: `node/${host}`, page: 'pools', action: 'ceph.pool.create', values }];
  },
};

/** Parses `ceph osd pool set NAME KEY VALUE` for a setting that the dialog has. */
function readCephSetting(words: readonly string[]): Arguments | undefined {
  const [name, key = '', value, ...others] = readArguments(words, 'ceph osd pool set')?.positional ?? [];
  if (name === undefined || value === undefined || others.length > 0) return undefined;
  return SETTINGS.includes(key) ? { positional: [name], options: { [key]: value } } : undefined;
}

export const editCephPool: Action = {
  id: 'ceph.pool.edit',
  label: 'edit',
  needsRow: true,
  showsTask: true,
  isEnabled: (context) => selectedPool(context) !== undefined,
  form: (context, values) => poolForm(context, values, selectedPool(context) ?? NEW_POOL),
  request(context, { size, min_size, pg_num, pg_autoscale_mode }) {
    const pool = selectedPool(context);
    const options = {
      size,
      min_size,
      pg_num: pg_num === String(pool?.pgCount) ? '' : pg_num,
      pg_autoscale_mode: pg_autoscale_mode === pool?.autoscale ? '' : pg_autoscale_mode,
    };
    return { host: context.node, line: commandLine(['pveceph', 'pool', 'set', context.row ?? ''], options) };
  },
  recognize({ host, words }) {
    const given = readArguments(words, 'pveceph pool set', { options: SETTINGS }) ?? readCephSetting(words);
    const row = given?.positional[0];
    if (!given || row === undefined || !fitsDialog(given.options, false)) return undefined;
    const page = { host, resource: `node/${host}`, page: 'pools' } as const;
    return [{ ...page, row, action: 'ceph.pool.edit', values: given.options }];
  },
};
