/** The web interface's dialogs for HA resources: Add, Edit, Remove, and a guest's "Manage HA". */
import { configuredNodes, corosyncConfig } from '#shell/api/cluster-config.ts';
import { type HaResourceRow, haResourceRows } from '#shell/api/ha.ts';
import { groupSections } from '#shell/api/ha-rules.ts';
import type { Request, ShellWorld } from '#shell/types.ts';
import { type Action, type Context, confirmation, isAtLeast } from '../../action.ts';
import { changedOptions, commandLine, type ParsedCommand, readArguments } from '../../command-line.ts';
import { hasFeature } from '../../features.ts';
import { type Field, type Form, type Note, optionsFor, type Values } from '../../form.ts';
import { DATACENTER } from '../../menus.ts';
import { commentField, guestLabel, guestsOf, sidOf, typedSid } from './fields.ts';

const STATES = ['started', 'stopped', 'ignored', 'disabled'];
const DEFAULTS: Values = {
  state: 'started',
  max_restart: '1',
  max_relocate: '1',
  failback: '1',
  group: '',
  comment: '',
};
const TRIES_MAX = 10;
const ENOUGH_VOTES = 3;

// Proxmox VE does not translate these two.
const FEW_VOTES = 'At least three quorum votes are recommended for reliable HA.';
const DISABLING = 'Disabling the resource will stop the guest system. See the online help for details.';

function findResource({ world, host }: Context, sid: string | undefined): HaResourceRow | undefined {
  return haResourceRows(world, host).find((row) => row.sid === sid);
}

function settingsOf(row: HaResourceRow | undefined): Values {
  return Object.fromEntries(
    Object.entries(DEFAULTS).map(([name, initial]) => [name, String(row?.[name] ?? initial)]),
  );
}

/**
 * Returns the dialog's warnings. Like the real dialog, it counts only node votes, so the warning about too few votes
 * appears even with a QDevice.
 */
function notesOf({ world, host, text }: Context, state: string | undefined): Note[] {
  const votes = configuredNodes(world, host).reduce((sum, node) => sum + node.votes, 0);
  const hints = [...(state === 'disabled' ? [DISABLING] : []), ...(votes < ENOUGH_VOTES ? [FEW_VOTES] : [])];
  const notes = hints.map((hint): Note => ({ mark: 'warning', text: hint }));
  const isMisleading = votes < ENOUGH_VOTES && corosyncConfig(world, host)?.device !== undefined;
  return isMisleading ? [...notes, { mark: 'info', text: text('qdeviceNotCounted') }] : notes;
}

function resourceForm(context: Context, guest: Field, row: HaResourceRow | undefined, values: Values): Form {
  const { world, host, text } = context;
  const settings = settingsOf(row);
  const setting = (name: string, label: string) => ({ name, label, initial: settings[name] ?? '' });
  const tries = { kind: 'number', minimum: 0, maximum: TRIES_MAX, isRequired: true } as const;
  const groups = optionsFor(groupSections(world, host).map(({ id }) => id));
  const autoRebalance: Field = {
    kind: 'switch',
    name: 'autoRebalance',
    label: text('autoRebalance'),
    initial: '1',
    isNotSimulated: true,
    column: 'right',
  };
  return {
    title: `${text(row ? 'edit' : 'add')}: ${text('haResource')}`,
    fields: [
      guest,
      { ...tries, ...setting('max_restart', text('maxRestart')) },
      { ...tries, ...setting('max_relocate', text('maxRelocate')) },
      isAtLeast(context, '9')
        ? { kind: 'switch', ...setting('failback', 'Failback'), column: 'right' }
        : { kind: 'choice', ...setting('group', text('group')), options: groups, column: 'right' },
      ...(hasFeature(context, 'autoRebalance') ? [autoRebalance] : []),
      {
        kind: 'choice',
        ...setting('state', text('requestState')),
        options: optionsFor(STATES),
        isRequired: true,
        column: 'right',
      },
      commentField(context, settings.comment),
    ],
    notes: notesOf(context, values.state),
    submit: text(row ? 'ok' : 'add'),
  };
}

/** Builds the HA dialog for a given guest, which edits its resource or adds one. */
function guestForm(context: Context, sid: string, values: Values): Form {
  const [type = '', vmid = ''] = sid.split(':');
  const guest: Field = { kind: 'fact', name: 'guest', label: type.toUpperCase(), initial: vmid };
  return resourceForm(context, guest, findResource(context, sid), values);
}

function resourceRequest(
  context: Context,
  sid: string,
  { guest: _, autoRebalance: __, ...values }: Values,
): Request {
  const row = findResource(context, sid);
  const changed = changedOptions(settingsOf(row), values);
  const options = row ? changed : { state: values.state, ...changed };
  return { host: context.host, line: commandLine(['ha-manager', row ? 'set' : 'add', sid], options) };
}

function readResource({ host, words }: ParsedCommand, world: ShellWorld, verb: 'add' | 'set') {
  const hasRules = isAtLeast({ world, host }, '9');
  const given = readArguments(words, `ha-manager ${verb}`, {
    options: ['state', 'max_restart', 'max_relocate', 'comment', 'delete', ...(hasRules ? [] : ['group'])],
    switches: hasRules ? ['failback'] : [],
  });
  const typed = given?.positional[0];
  if (!given || typed === undefined) return undefined;
  const values: Values = Object.fromEntries(
    Object.entries(given.options).map(([name, value]) => [
      name,
      name === 'state' && value === 'enabled' ? 'started' : value || (DEFAULTS[name] ?? ''),
    ]),
  );
  const isTooMany = [values.max_restart, values.max_relocate].some((tries) => Number(tries) > TRIES_MAX);
  return isTooMany ? undefined : { sid: typedSid(world, host, typed), values };
}

export const addResource: Action = {
  id: 'ha.add',
  label: 'add',
  form(context, values) {
    const managed = new Set(haResourceRows(context.world, context.host).map(({ sid }) => sid));
    const options = guestsOf(context)
      .filter((guest) => !guest.template && !managed.has(sidOf(guest)))
      .map((guest) => ({ value: String(guest.vmid), label: guestLabel(guest) }));
    const guest: Field = {
      kind: 'choice',
      name: 'guest',
      label: 'VM',
      initial: '',
      isRequired: true,
      options,
    };
    return resourceForm(context, guest, undefined, values);
  },
  request: (context, values) =>
    resourceRequest(context, typedSid(context.world, context.host, values.guest ?? ''), values),
  recognize(command, world) {
    const given = readResource(command, world, 'add');
    if (!given) return undefined;
    const { state = 'started', ...settings } = given.values;
    const values = {
      guest: given.sid.replace(/^.*:/, ''),
      ...(state !== 'started' && { state }),
      ...settings,
    };
    return [{ host: command.host, resource: DATACENTER, page: 'ha', action: 'ha.add', values }];
  },
};

const hasResource = (context: Context) => findResource(context, context.row) !== undefined;

export const editResource: Action = {
  id: 'ha.edit',
  label: 'edit',
  needsRow: true,
  isEnabled: hasResource,
  form: (context, values) => ({
    ...guestForm(context, context.row ?? '', values),
    submit: context.text('ok'),
  }),
  request: (context, values) => resourceRequest(context, context.row ?? '', values),
  recognize(command, world) {
    const given = readResource(command, world, 'set');
    if (!given) return undefined;
    const { sid: row, values } = given;
    return [{ host: command.host, resource: DATACENTER, page: 'ha', row, action: 'ha.edit', values }];
  },
};

function removalForm(context: Context): Form {
  const { text, row = '' } = context;
  if (!hasFeature(context, 'purgeResource'))
    return confirmation(context, text('removeEntry', { entry: row }));
  return {
    // Proxmox VE does not translate this question.
    ...confirmation(context, `Are you sure you want to remove resource '${row}'?`),
    fields: [{ kind: 'switch', name: 'purge', label: text('purgeFromRules'), initial: '1', column: 'wide' }],
  };
}

export const removeResource: Action = {
  id: 'ha.remove',
  label: 'remove',
  needsRow: true,
  isEnabled: hasResource,
  form: removalForm,
  request: ({ host, row = '' }, { purge }) => ({
    host,
    line: commandLine(['ha-manager', 'remove', row], purge === '0' ? { purge } : {}),
  }),
  recognize({ host, words }, world) {
    const switches = hasFeature({ world, host }, 'purgeResource') ? ['purge'] : [];
    const given = readArguments(words, 'ha-manager remove', { switches });
    const typed = given?.positional[0];
    if (!given || typed === undefined) return undefined;
    const row = typedSid(world, host, typed);
    return [{ host, resource: DATACENTER, page: 'ha', row, action: 'ha.remove', values: given.options }];
  },
};

function selectedSid({ selected }: Context): string {
  return selected && 'vmid' in selected ? sidOf(selected) : '';
}

/**
 * A guest's "Manage HA" menu item. It has no `recognize`, because its commands are those of Add and Edit under
 * Datacenter > HA.
 */
export const manageHa: Action = {
  id: 'ha.manage',
  label: 'manageHa',
  menu: 'more',
  isEnabled: ({ selected }) => selected !== undefined && 'vmid' in selected && !selected.template,
  form: (context, values) => guestForm(context, selectedSid(context), values),
  request: (context, values) => resourceRequest(context, selectedSid(context), values),
};
