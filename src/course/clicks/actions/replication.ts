/** Replication jobs: Add, Edit, Remove, Log and Schedule now. */
import { replicationJobRows } from '../../../shell/api/replication.ts';
import { readCalendarEvent } from '../../../simulator/replication/calendar.ts';
import { DEFAULT_SCHEDULE } from '../../../simulator/replication/jobs.ts';
import { type Action, type Context, confirmation } from '../action.ts';
import { changedOptions, commandLine, readArguments } from '../command-line.ts';
import { type Field, optionsFor, type Values } from '../form.ts';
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

function scheduleProblem(schedule: string): string | undefined {
  const event = readCalendarEvent(schedule);
  return 'problem' in event
    ? `invalid format - invalid calendar event '${schedule}' - ${event.problem}`
    : undefined;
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
  form(context, { guest }) {
    const { text, resources, selected } = context;
    const guests = resources.filter((row) => 'vmid' in row);
    const fixed = guests.find((row) => row === selected);
    const source = (fixed ?? guests.find(({ vmid }) => String(vmid) === guest))?.node;
    const targets = resources.flatMap((row) =>
      row.type === 'node' && row.node !== source ? [row.node] : [],
    );
    const id = { name: 'guest', label: 'CT/VM ID', initial: String(fixed?.vmid ?? ''), isRequired: true };
    const options = guests.map(({ vmid, name }) => ({
      value: String(vmid),
      label: `${vmid} (${name ?? vmid})`,
    }));
    return {
      title: `${text('create')}: ${text('replicationJob')}`,
      fields: [
        fixed ? { ...id, kind: 'fact' } : { ...id, kind: 'choice', options },
        {
          kind: 'choice',
          name: 'target',
          label: text('target'),
          initial: targets[0] ?? '',
          isRequired: true,
          options: optionsFor(targets),
        },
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
    const given = readArguments(words, `pvesr ${enabled === undefined ? 'update' : words[1]}`, SETTINGS);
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
