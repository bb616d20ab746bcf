/** The web interface's buttons under Node > Ceph > OSD: Create, Start, Stop, Out, In, Destroy and the global flags. */
import { diskRows } from '#shell/api/disks.ts';
import { copyCounts } from '#simulator/ceph/on-demand.ts';
import type { Osd } from '#simulator/ceph/types.ts';
import { bytesText } from '#simulator/os/format.ts';
import type { Action, Click, Context } from '../../action.ts';
import { commandLine, readArguments } from '../../command-line.ts';
import type { Field, Note, Values } from '../../form.ts';
import { labelledOptions } from '../guests/selectors.ts';
import { namedDisk } from '../storage/fields.ts';
import { reachableCluster } from './state.ts';

const CLASSES = { hdd: 'HDD', ssd: 'SSD', nvme: 'NVMe' };
const FLAGS =
  'nobackfill nodeep-scrub nodown noin noout norebalance norecover noscrub notieragent noup pause';

function selectedOsd(context: Context): Osd | undefined {
  return reachableCluster(context)?.osds.find(({ id }) => `osd.${id}` === context.row);
}

function osdClick(host: string, action: string, more: { row?: string; values?: Values }): Click {
  return { host, resource: `node/${host}`, page: 'osd', action, ...more };
}

/** Converts an OSD argument (`3` or `osd.3`) to its table row id. */
function rowOf(word: string | undefined): string | undefined {
  return /^(osd\.)?\d+$/.test(word ?? '') ? `osd.${word?.replace('osd.', '')}` : undefined;
}

export const createOsd: Action = {
  id: 'ceph.osd.create',
  label: 'ceph.createOsd',
  showsTask: true,
  isEnabled: (context) => reachableCluster(context) !== undefined,
  form({ world, node, text }) {
    const unused = diskRows(world, node).filter(({ used }) => used === undefined);
    const other = (name: string, label: string, placeholder: string): Field => {
      return { kind: 'text', name, label, placeholder, initial: '', isNotSimulated: true, column: 'right' };
    };
    return {
      title: `${text('create')}: Ceph OSD`,
      fields: [
        {
          kind: 'choice',
          name: 'dev',
          label: 'Disk',
          initial: unused[0]?.devpath ?? '',
          isRequired: true,
          placeholder: unused.length === 0 ? text('disk.noneUnused') : '',
          options: unused.map(({ devpath, size }) => ({
            value: devpath,
            label: `${devpath} (${bytesText(size)})`,
          })),
        },
        other('db_dev', 'DB Disk', text('ceph.useOsd')),
        {
          kind: 'switch',
          name: 'encrypted',
          label: text('ceph.encryptOsd'),
          initial: '0',
          isNotSimulated: true,
          isAdvanced: true,
        },
        {
          kind: 'choice',
          name: 'crush-device-class',
          label: text('ceph.deviceClass'),
          initial: '',
          placeholder: text('ceph.autoDetect'),
          options: labelledOptions(CLASSES),
          isAdvanced: true,
        },
        { ...other('wal_dev', 'WAL Disk', text('ceph.useOsdOrDb')), isAdvanced: true },
      ],
      notes: [{ mark: 'info', text: text('ceph.hardwareRaid') }],
      submit: text('create'),
    };
  },
  request: ({ node }, { dev = '', 'crush-device-class': deviceClass }) => ({
    host: node,
    line: commandLine(['pveceph', 'osd', 'create', dev], { 'crush-device-class': deviceClass }),
  }),
  recognize({ host, words }, world) {
    const given = readArguments(words, 'pveceph osd create', { options: ['crush-device-class'] });
    const disk = given && namedDisk({ world, host }, given.positional[0] ?? '');
    if (!disk || !Object.hasOwn(CLASSES, given.options['crush-device-class'] ?? 'ssd')) return undefined;
    return [osdClick(host, 'ceph.osd.create', { values: { dev: `/dev/${disk.device}`, ...given.options } })];
  },
};

function serviceAction(verb: 'start' | 'stop'): Action {
  const id = `ceph.osd.${verb}`;
  return {
    id,
    label: verb,
    needsRow: true,
    showsTask: true,
    isEnabled: (context) => selectedOsd(context)?.isUp === (verb === 'stop'),
    request: (context) => ({
      host: selectedOsd(context)?.host ?? context.node,
      line: commandLine(['pveceph', verb], { service: context.row }),
    }),
    recognize({ host, words }) {
      const row = rowOf(readArguments(words, `pveceph ${verb}`, { options: ['service'] })?.options.service);
      return row === undefined ? undefined : [osdClick(host, id, { row })];
    },
  };
}

function membershipAction(verb: 'in' | 'out'): Action {
  const id = `ceph.osd.${verb}`;
  return {
    id,
    label: `ceph.${verb}`,
    needsRow: true,
    isEnabled: (context) => selectedOsd(context)?.isIn === (verb === 'out'),
    request: ({ node, row = '' }) => ({ host: node, line: commandLine(['ceph', 'osd', verb, row]) }),
    recognize({ host, words }) {
      const named = readArguments(words, `ceph osd ${verb}`)?.positional ?? [];
      const rows = named.flatMap((word) => rowOf(word) ?? []);
      if (rows.length === 0 || rows.length < named.length) return undefined;
      return rows.map((row) => osdClick(host, id, { row }));
    },
  };
}

export const startOsd = serviceAction('start');
export const stopOsd = serviceAction('stop');
export const markOsdOut = membershipAction('out');
export const markOsdIn = membershipAction('in');

function destroyWarnings(context: Context): Note[] {
  const { world, text } = context;
  const cluster = reachableCluster(context);
  const warnings = [
    ...(cluster?.isNoout ? [text('ceph.flagsLimitHealing')] : []),
    ...(cluster && copyCounts(world, cluster).degraded > 0 ? [text('ceph.objectsDegraded')] : []),
  ];
  return warnings.map((warning) => ({ mark: 'warning', text: warning }));
}

export const destroyOsd: Action = {
  id: 'ceph.osd.destroy',
  label: 'destroy',
  menu: 'more',
  needsRow: true,
  showsTask: true,
  isEnabled: (context) => selectedOsd(context)?.isUp === false,
  form(context) {
    const { text, row } = context;
    return {
      title: `${text('destroy')}: Ceph OSD ${row}`,
      fields: [{ kind: 'switch', name: 'cleanup', label: text('disk.cleanup'), initial: '1' }],
      notes: destroyWarnings(context),
      submit: text('remove'),
    };
  },
  request: (context, { cleanup }) => ({
    host: selectedOsd(context)?.host ?? context.node,
    line: commandLine(['pveceph', 'osd', 'destroy', context.row?.replace('osd.', '') ?? ''], { cleanup }),
  }),
  recognize({ host, words }) {
    const given = readArguments(words, 'pveceph osd destroy', { switches: ['cleanup'] });
    const row = rowOf(given?.positional[0]);
    if (row === undefined) return undefined;
    return [osdClick(host, 'ceph.osd.destroy', { row, values: { cleanup: '0', ...given?.options } })];
  },
};

export const manageFlags: Action = {
  id: 'ceph.flags',
  label: 'ceph.manageFlags',
  showsTask: true,
  isEnabled: (context) => reachableCluster(context) !== undefined,
  form: (context) => ({
    title: context.text('ceph.manageOsdFlags'),
    fields: FLAGS.split(' ').map((name, at) => ({
      kind: 'switch',
      name,
      label: name,
      initial: name === 'noout' && reachableCluster(context)?.isNoout ? '1' : '0',
      isNotSimulated: name !== 'noout',
      ...(at > 5 ? { column: 'right' } : {}),
    })),
    submit: context.text('ceph.apply'),
  }),
  request: ({ node }, { noout }) => ({
    host: node,
    line: `ceph osd ${noout === '1' ? 'set' : 'unset'} noout`,
    task: { type: 'cephsetflags', id: '' },
  }),
  recognize({ host, words }) {
    const verb = /^ceph osd (set|unset) noout$/.exec(words.join(' '))?.[1];
    return verb
      ? [osdClick(host, 'ceph.flags', { values: { noout: verb === 'set' ? '1' : '0' } })]
      : undefined;
  },
};
