/** The web interface's Add, Edit and Remove dialogs for the node and resource affinity rules of Proxmox VE 9. */
import { haResourceRows } from '#shell/api/ha.ts';
import { type HaRuleRow, haRuleRows } from '#shell/api/ha-rules.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Rule } from '#simulator/ha/rules/types.ts';
import { contentMd5 } from '#simulator/os/checksums.ts';
import { isOn, splitList } from '#simulator/settings/values.ts';
import { type Action, type Context, confirmation, isAtLeast } from '../../action.ts';
import { changedOptions, commandLine, type ParsedCommand, readArguments } from '../../command-line.ts';
import { hasFeature } from '../../features.ts';
import type { Field, Form, Values } from '../../form.ts';
import { DATACENTER } from '../../menus.ts';
import {
  commentField,
  guestLabel,
  guestsOf,
  nodesField,
  sidOf,
  switchOption,
  switchValue,
  withSwitchesOff,
} from './fields.ts';

type RuleType = Rule['type'];

const PAGE = { resource: DATACENTER, page: 'ha-rules' } as const;
const SYNTAX = {
  'node-affinity': { options: ['resources', 'nodes', 'comment', 'delete'], switches: ['disable', 'strict'] },
  'resource-affinity': { options: ['resources', 'affinity', 'comment', 'delete'], switches: ['disable'] },
};

function selectedRule({ world, host, row }: Context, type: RuleType): HaRuleRow | undefined {
  return haRuleRows(world, host).find((rule) => rule.rule === row && rule.type === type);
}

/**
 * Generates the id of a new rule. The real dialog uses a random id of this form; here it is derived from the rules,
 * so that replays are deterministic.
 */
function newRuleId({ world, host }: Context, resources: string): string {
  const taken = haRuleRows(world, host).map(({ rule }) => rule);
  const hash = contentMd5([resources, ...taken].join(' '));
  return `ha-rule-${hash.slice(0, 8)}-${hash.slice(8, 12)}`;
}

function toOptions(values: Values): Values {
  const { resources = '', nodes = '', affinity = '', strict, comment = '', enable } = values;
  return {
    resources: splitList(resources).sort().join(','),
    nodes,
    affinity,
    strict: switchOption(strict),
    comment,
    disable: enable === '1' ? '' : '1',
  };
}

function resourcesField(context: Context, resources = ''): Field {
  const guests = new Map(guestsOf(context).map((guest) => [sidOf(guest), guestLabel(guest)]));
  return {
    kind: 'list',
    name: 'resources',
    label: context.text('haResources'),
    initial: resources,
    isRequired: true,
    options: haResourceRows(context.world, context.host).map(({ sid }) => ({
      value: sid,
      label: guests.get(sid) ?? sid,
    })),
  };
}

/** The simulator has only the default, so this field adds nothing to the command. */
function nodeAffinityField({ text }: Context): Field {
  return {
    kind: 'choice',
    name: 'nodeAffinity',
    label: text('affinity'),
    initial: 'positive',
    isRequired: true,
    column: 'right',
    options: [
      { value: 'positive', label: `${text('preferNodes')} (positive)` },
      { value: 'negative', label: `${text('avoidNodes')} (negative)`, isNotSimulated: true },
    ],
  };
}

function ruleForm(context: Context, type: RuleType, rule?: HaRuleRow): Form {
  const { text } = context;
  const isForNodes = type === 'node-affinity';
  const strict: Field = {
    kind: 'switch',
    name: 'strict',
    label: text('strict'),
    initial: switchValue(rule?.strict),
    column: 'right',
  };
  const affinity: Field = {
    kind: 'choice',
    name: 'affinity',
    label: text('affinity'),
    initial: rule?.affinity ?? '',
    isRequired: true,
    column: 'right',
    options: [
      { value: 'positive', label: text('keepTogether') },
      { value: 'negative', label: text('keepSeparate') },
    ],
  };
  return {
    title: `${text(rule ? 'edit' : 'add')}: ${text(isForNodes ? 'nodeAffinity' : 'resourceAffinity')}`,
    fields: [
      {
        kind: 'switch',
        name: 'enable',
        label: text('enable'),
        initial: isOn(rule?.disable) ? '0' : '1',
      },
      resourcesField(context, rule?.resources),
      isForNodes ? strict : affinity,
      ...(isForNodes && hasFeature(context, 'avoidNodes') ? [nodeAffinityField(context)] : []),
      commentField(context, rule?.comment),
      ...(isForNodes ? [nodesField(context, rule?.nodes)] : []),
    ],
    submit: text(rule ? 'ok' : 'add'),
  };
}

function readRule({ host, words }: ParsedCommand, world: ShellWorld, verb: 'add' | 'set', type: RuleType) {
  const given = readArguments(words, `ha-manager rules ${verb} ${type}`, SYNTAX[type]);
  const id = given?.positional[0];
  if (!given || id === undefined || !isAtLeast({ world, host }, '9')) return undefined;
  const { disable, ...values } = withSwitchesOff(given.options, SYNTAX[type].switches);
  return { id, values: disable === undefined ? values : { ...values, enable: disable === '1' ? '0' : '1' } };
}

function ruleActions(type: RuleType): Readonly<Record<'add' | 'edit' | 'remove', Action>> {
  const section = type === 'node-affinity' ? 'nodeAffinityRules' : 'resourceAffinityRules';
  const ofRow = {
    needsRow: true,
    isEnabled: (context: Context) => selectedRule(context, type) !== undefined,
  };
  const add: Action = {
    id: `${type}.add`,
    label: 'add',
    section,
    form: (context) => ruleForm(context, type),
    request(context, values) {
      const options = toOptions(values);
      const id = newRuleId(context, options.resources ?? '');
      return { host: context.host, line: commandLine(['ha-manager', 'rules', 'add', type, id], options) };
    },
    recognize(command, world) {
      const given = readRule(command, world, 'add', type);
      return given && [{ host: command.host, ...PAGE, action: add.id, values: given.values }];
    },
  };
  const edit: Action = {
    id: `${type}.edit`,
    label: 'edit',
    ...ofRow,
    form: (context) => ruleForm(context, type, selectedRule(context, type)),
    request(context, values) {
      const rule = selectedRule(context, type);
      const before = toOptions({ ...rule, enable: isOn(rule?.disable) ? '0' : '1' });
      const words = ['ha-manager', 'rules', 'set', type, context.row ?? ''];
      return { host: context.host, line: commandLine(words, changedOptions(before, toOptions(values))) };
    },
    recognize(command, world) {
      const given = readRule(command, world, 'set', type);
      return given && [{ host: command.host, ...PAGE, row: given.id, action: edit.id, values: given.values }];
    },
  };
  const remove: Action = {
    id: `${type}.remove`,
    label: 'remove',
    ...ofRow,
    form: (context) => confirmation(context, context.text('removeEntry', { entry: context.row ?? '' })),
    request: ({ host, row = '' }) => ({ host, line: commandLine(['ha-manager', 'rules', 'remove', row]) }),
    recognize({ host, words }, world) {
      const row = readArguments(words, 'ha-manager rules remove')?.positional[0];
      if (row === undefined || !isAtLeast({ world, host }, '9')) return undefined;
      // The command does not name the type. A rule that does not exist yet is assumed to be a node affinity rule.
      const listed = haRuleRows(world, host).find(({ rule }) => rule === row)?.type ?? 'node-affinity';
      return listed === type ? [{ host, ...PAGE, row, action: remove.id }] : undefined;
    },
  };
  return { add, edit, remove };
}

export const NODE_RULE_ACTIONS = ruleActions('node-affinity');
export const RESOURCE_RULE_ACTIONS = ruleActions('resource-affinity');
