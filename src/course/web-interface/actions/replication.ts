/** The web interface's buttons for replication jobs: Add, Edit, Remove, Log and Schedule now. */
import { replicationJobRows } from '#shell/api/replication.ts';
import { scheduleProblem } from '#simulator/replication/calendar.ts';
import { DEFAULT_SCHEDULE } from '#simulator/replication/jobs.ts';
import { type Action, type Context, confirmation } from '../action.ts';
import { changedOptions, commandLine, readArguments } from '../command-line.ts';
import { type Field, type Option, optionsFor, type Values } from '../form.ts';
import type { LabelText } from '../labels.ts';
import { DATACENTER } from '../menus.ts';

const SETTINGS = { options: ['schedule', 'rate', 'comment', 'delete'], switches: ['disable'] };

function selectedJob({ world, host, row }: Context) {
  return replicationJobRows(world, host).find(({ id }) => id === row);
}

function settingsOf(context: Context): Values {
  const { schedule = '', rate = '', comment = '', disable } = selectedJob(context) ?? {};
  return { schedule, rate: String(rate), comment, disable: disable ? '1' : '' };
}

function toOptions({ schedule = '', rate = '', comment = '', enabled }: Values): Values {
  return { schedule, rate, comment, disable: enabled === '1' ? '' : '1' };
}

function toValues({ disable, ...options }: Values): Values {
  return disable === undefined ? options : { ...options, enabled: disable === '1' ? '0' : '1' };
}

function suggestions(text: LabelText): Option[] {
  const weekdays = text('mondayToFriday');
  const quarterHours = text('everyMinutes', { count: 15 });
  return Object.entries({
    '*/30': text('everyMinutes', { count: 30 }),
    '*/2:00': text('everyTwoHours'),
    '21:00': `${text('everyDay')} 21:00`,
    '2,22:30': `${text('everyDay')} 02:30, 22:30`,
    'mon..fri 00:00': `${weekdays} 00:00`,
    'mon..fri */1:00': `${weekdays}: ${text('hourly')}`,
    'mon..fri 7..18:00/15': `${weekdays}, ${text('timeRange', { from: '07:00', to: '18:45' })}: ${quarterHours}`,
    'sun 01:00': `${text('sunday')} 01:00`,
    'sat *-1..7 15:00': `${text('firstSaturday')} 15:00`,
  }).map(([value, label]) => ({ value, label }));
}

/**
 * Builds the drop-down for the target node. On the datacenter's page it also accepts the guest's own node, which only
 * the API rejects.
 */
function targetField({ text, resources, selected, node: own }: Context): Field {
  const nodes = resources.filter((row) => row.type === 'node');
  // Proxmox VE does not translate these messages.
  const validate = (node: string) => {
    if (selected && node === own) return `Node ${node} is not allowed for this action!`;
    const isOnline = nodes.some((row) => row.node === node && row.status === 'online');
    return isOnline ? undefined : `Node ${node} seems to be offline!`;
  };
  const names = nodes.map(({ node }) => node);
  return {
    kind: 'choice',
    name: 'target',
    label: text('target'),
    initial: names.find((node) => validate(node) === undefined) ?? '',
    isRequired: true,
    options: optionsFor(names),
    validate,
  };
}

function settingFields(
  { text }: Context,
  { schedule = '', rate = '', comment = '', disable }: Values,
): Field[] {
  return [
    {
      kind: 'text',
      name: 'schedule',
      label: text('schedule'),
      initial: schedule,
      placeholder: `${DEFAULT_SCHEDULE} - ${text('everyMinutes', { count: 15 })}`,
      suggestions: suggestions(text),
      validate: scheduleProblem,
    },
    {
      kind: 'number',
      name: 'rate',
      label: `${text('rateLimit')} (MB/s)`,
      initial: rate,
      minimum: 1,
      hasDecimals: true,
      placeholder: text('unlimited'),
    },
    { kind: 'text', name: 'comment', label: text('comment'), initial: comment },
    { kind: 'switch', name: 'enabled', label: text('enabled'), initial: disable ? '0' : '1' },
  ];
}

export const addJob: Action = {
  id: 'replication.add',
  label: 'add',
  isEnabled: ({ resources }) => resources.filter(({ type }) => type === 'node').length > 1,
  form(context) {
    const { text, selected } = context;
    const id = { name: 'guest', label: 'CT/VM ID' };
    return {
      title: `${text('create')}: ${text('replicationJob')}`,
      fields: [
        selected && 'vmid' in selected
          ? { ...id, kind: 'fact', initial: String(selected.vmid) }
          : { ...id, kind: 'number', initial: '', minimum: 100, maximum: 999_999_999, isRequired: true },
        targetField(context),
        ...settingFields(context, {}),
      ],
      submit: text('create'),
    };
  },
  request({ world, host }, { guest = '', target = '', ...values }) {
    const taken = replicationJobRows(world, host).filter((job) => String(job.guest) === guest);
    const id = `${guest}-${Math.max(-1, ...taken.map(({ jobnum }) => jobnum)) + 1}`;
    return { host, line: commandLine(['pvesr', 'create-local-job', id, target], toOptions(values)) };
  },
  recognize({ host, words }) {
    const { positional: [id, target] = [], options = {} } =
      readArguments(words, 'pvesr create-local-job', SETTINGS) ?? {};
    if (id === undefined || target === undefined) return undefined;
    const values = { guest: id.replace(/-.*/, ''), target, ...toValues(options) };
    return [{ host, resource: DATACENTER, page: 'replication', action: 'replication.add', values }];
  },
};

export const editJob: Action = {
  id: 'replication.edit',
  label: 'edit',
  needsRow: true,
  isEnabled: (context) => selectedJob(context) !== undefined,
  form(context) {
    const { text } = context;
    const { guest = '', target = '' } = selectedJob(context) ?? {};
    return {
      title: `${text('edit')}: ${text('replicationJob')}`,
      fields: [
        { kind: 'fact', name: 'guest', label: 'CT/VM ID', initial: String(guest) },
        { kind: 'fact', name: 'target', label: text('target'), initial: target },
        ...settingFields(context, settingsOf(context)),
      ],
      submit: text('ok'),
    };
  },
  request: (context, values) => ({
    host: context.host,
    line: commandLine(
      ['pvesr', 'update', context.row ?? ''],
      changedOptions(settingsOf(context), toOptions(values)),
    ),
  }),
  recognize({ host, words }) {
    const enabled = { enable: '1', disable: '0' }[words[1] ?? ''];
    const given =
      enabled === undefined
        ? readArguments(words, 'pvesr update', SETTINGS)
        : readArguments(words, `pvesr ${words[1]}`);
    const row = given?.positional[0];
    if (!given || row === undefined) return undefined;
    const values = enabled === undefined ? toValues(given.options) : { enabled };
    return [{ host, resource: DATACENTER, page: 'replication', row, action: 'replication.edit', values }];
  },
};

export const removeJob: Action = {
  id: 'replication.remove',
  label: 'remove',
  needsRow: true,
  isEnabled: (context) => selectedJob(context) !== undefined,
  form: (context) => confirmation(context, context.text('removeEntry', { entry: context.row ?? '' })),
  request: ({ host, row = '' }) => ({ host, line: commandLine(['pvesr', 'delete', row]) }),
  recognize({ host, words }) {
    const row = readArguments(words, 'pvesr delete')?.positional[0];
    return row === undefined
      ? undefined
      : [{ host, resource: DATACENTER, page: 'replication', row, action: 'replication.remove' }];
  },
};

export const showJobLog: Action = { id: 'replication.log', label: 'page.log', needsRow: true };

export const scheduleJob: Action = {
  id: 'replication.schedule',
  label: 'scheduleNow',
  needsRow: true,
  isEnabled: (context) => selectedJob(context) !== undefined,
  request: ({ node, row = '' }) => ({ host: node, line: commandLine(['pvesr', 'schedule-now', row]) }),
  recognize({ host, words }) {
    const row = readArguments(words, 'pvesr schedule-now')?.positional[0];
    return row === undefined
      ? undefined
      : [{ host, resource: `node/${host}`, page: 'replication', row, action: 'replication.schedule' }];
  },
};

export const REPLICATION_ACTIONS: readonly Action[] = [addJob, editJob, removeJob, showJobLog, scheduleJob];
