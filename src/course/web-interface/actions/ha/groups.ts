/** The web interface's Create, Edit and Remove dialogs for the HA groups of Proxmox VE 7 and 8. */
import { groupSections } from '#shell/api/ha-rules.ts';
import type { ShellWorld } from '#shell/types.ts';
import { type Action, type Context, confirmation, isAtLeast } from '../../action.ts';
import { changedOptions, commandLine, type ParsedCommand, readArguments } from '../../command-line.ts';
import type { Field, Values } from '../../form.ts';
import { DATACENTER } from '../../menus.ts';
import { commentField, nodesField, switchOption, switchValue, withSwitchesOff } from './fields.ts';

const PAGE = { resource: DATACENTER, page: 'ha-groups' } as const;
const SWITCHES = ['restricted', 'nofailback'];
const GROUP_ID = /^[a-z][a-z0-9_.-]*[a-z0-9]$/i;

function selectedSettings({ world, host, row }: Context): Values | undefined {
  return groupSections(world, host).find(({ id }) => id === row)?.properties;
}

function toOptions({ nodes = '', restricted, nofailback, comment = '' }: Values): Values {
  return { nodes, restricted: switchOption(restricted), nofailback: switchOption(nofailback), comment };
}

function settingFields(context: Context, settings: Values = {}): Field[] {
  return [
    ...SWITCHES.map(
      (name): Field => ({
        kind: 'switch',
        name,
        label: name,
        initial: switchValue(settings[name]),
        column: 'right',
      }),
    ),
    commentField(context, settings.comment),
    nodesField(context, settings.nodes),
  ];
}

function readGroup({ host, words }: ParsedCommand, world: ShellWorld, verb: string) {
  const syntax = { options: ['nodes', 'comment', 'delete'], switches: SWITCHES };
  const given = readArguments(words, `ha-manager ${verb}`, syntax);
  const id = given?.positional[0];
  if (!given || id === undefined || isAtLeast({ world, host }, '9')) return undefined;
  return { id, values: withSwitchesOff(given.options, SWITCHES) };
}

export const createGroup: Action = {
  id: 'ha-group.create',
  label: 'create',
  form(context) {
    const { text } = context;
    const id: Field = {
      kind: 'text',
      name: 'group',
      label: 'ID',
      initial: '',
      isRequired: true,
      validate: (value) => (GROUP_ID.test(value) ? undefined : text('invalidGroupId')),
    };
    return {
      title: `${text('create')}: ${text('haGroup')}`,
      fields: [id, ...settingFields(context)],
      submit: text('create'),
    };
  },
  request: ({ host }, values) => ({
    host,
    line: commandLine(['ha-manager', 'groupadd', values.group ?? ''], toOptions(values)),
  }),
  recognize(command, world) {
    const given = readGroup(command, world, 'groupadd');
    const values = { group: given?.id ?? '', ...given?.values };
    return given && [{ host: command.host, ...PAGE, action: 'ha-group.create', values }];
  },
};

const hasGroup = (context: Context) => selectedSettings(context) !== undefined;

export const editGroup: Action = {
  id: 'ha-group.edit',
  label: 'edit',
  needsRow: true,
  isEnabled: hasGroup,
  form: (context) => ({
    title: `${context.text('edit')}: ${context.text('haGroup')}`,
    fields: [
      { kind: 'fact', name: 'group', label: 'ID', initial: context.row ?? '' },
      ...settingFields(context, selectedSettings(context)),
    ],
    submit: context.text('ok'),
  }),
  request: (context, values) => ({
    host: context.host,
    line: commandLine(
      ['ha-manager', 'groupset', context.row ?? ''],
      changedOptions(toOptions(selectedSettings(context) ?? {}), toOptions(values)),
    ),
  }),
  recognize(command, world) {
    const given = readGroup(command, world, 'groupset');
    if (!given) return undefined;
    return [{ host: command.host, ...PAGE, row: given.id, action: 'ha-group.edit', values: given.values }];
  },
};

export const removeGroup: Action = {
  id: 'ha-group.remove',
  label: 'remove',
  needsRow: true,
  isEnabled: hasGroup,
  form: (context) => confirmation(context, context.text('removeEntry', { entry: context.row ?? '' })),
  request: ({ host, row = '' }) => ({ host, line: commandLine(['ha-manager', 'groupremove', row]) }),
  recognize({ host, words }, world) {
    const row = readArguments(words, 'ha-manager groupremove')?.positional[0];
    if (row === undefined || isAtLeast({ world, host }, '9')) return undefined;
    return [{ host, ...PAGE, row, action: 'ha-group.remove' }];
  },
};
