/** Command-line options for HA rules, and reading, validating and writing `/etc/pve/ha/rules.cfg`. */
import { GROUPS, RULES, readText, writeText } from '#simulator/ha/live/files.ts';
import { formatRuleSections } from '#simulator/ha/live/rules-text.ts';
import { compileRules } from '#simulator/ha/rules/compile.ts';
import { readGroups, readRules } from '#simulator/ha/rules/parse.ts';
import type { DroppedRule, Group, Rule } from '#simulator/ha/rules/types.ts';
import { readSections, type Section } from '#simulator/pmxcfs/section-config.ts';
import { clusterNodes } from '../../pve-cli/cluster-nodes.ts';
import { deleteOption, enumValidator, type OptionDeclaration } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process } from '../../types.ts';
import { knownSids } from './resource-config.ts';

type HostContext = Pick<Process, 'ctx' | 'host'>;

export const RULE_TYPES: readonly Rule['type'][] = ['node-affinity', 'resource-affinity'];
const AFFINITIES = ['negative', 'positive'];

/** Options specific to each rule type. */
export const TYPE_SPECIFIC_OPTIONS: Readonly<Record<Rule['type'], readonly string[]>> = {
  'node-affinity': ['nodes', 'strict'],
  'resource-affinity': ['affinity'],
};

const RULE_ID = /^[a-z][a-z0-9_-]+$/i;
const RESOURCE_ID = /^[a-z]+:\S+$/;
const NODE_WITH_PRIORITY = /^[a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?(:\d+)?$/;

/** Validates the name of a rule or group. Returns an error message if it is invalid. */
export function validateHaConfigId(id: string): string | undefined {
  return RULE_ID.test(id) ? undefined : `invalid format - invalid configuration ID '${id}'`;
}

export const ruleTypeArgument = {
  name: 'type',
  type: 'string',
  valueText: '<node-affinity | resource-affinity>',
  refuse: enumValidator(RULE_TYPES),
  candidates: () => RULE_TYPES,
  description:
    'Type of the rule: node-affinity ties resources to nodes; resource-affinity keeps them together or apart.',
} as const;

export const ruleArgument = {
  name: 'rule',
  type: 'string',
  refuse: validateHaConfigId,
  candidates: knownRules,
  description: 'Name of the rule.',
} as const;

const resourcesOption: OptionDeclaration = {
  name: 'resources',
  type: 'string',
  isList: true,
  valueText: '<type>:<name>{,<type>:<name>}*',
  refuse: (sid) =>
    RESOURCE_ID.test(sid) ? undefined : 'invalid format - value does not look like a valid ha resource id',
  description: 'HA resources that the rule applies to, such as vm:100,ct:200.',
};

export const NODES_OPTION: OptionDeclaration = {
  name: 'nodes',
  type: 'string',
  isList: true,
  valueText: '<node>[:<pri>]{,<node>[:<pri>]}*',
  refuse: (node) =>
    NODE_WITH_PRIORITY.test(node)
      ? undefined
      : 'invalid format - value does not look like a valid ha group node',
  description:
    'Nodes to run the resources on, each with an optional priority. The highest priority is preferred.',
};

const FURTHER_OPTIONS: readonly OptionDeclaration[] = [
  {
    name: 'affinity',
    type: 'string',
    valueText: '<negative | positive>',
    refuse: enumValidator(AFFINITIES),
    description: 'Keep the resources on the same node (positive) or on different nodes (negative).',
  },
  { name: 'comment', type: 'string', maxLength: 4096, description: 'Free-text comment.' },
  { name: 'disable', type: 'boolean', description: 'Disable the rule without deleting it.' },
  NODES_OPTION,
  {
    name: 'strict',
    type: 'boolean',
    description: 'Allow the resources to run only on the nodes given in --nodes.',
  },
];

export const ADD_OPTIONS: readonly OptionDeclaration[] = [
  { ...resourcesOption, isRequired: true },
  ...FURTHER_OPTIONS,
];

export const SET_OPTIONS: readonly OptionDeclaration[] = [resourcesOption, ...FURTHER_OPTIONS, deleteOption];

function textOf({ ctx, host }: HostContext, path: string): string {
  return readText(ctx.world, host, path) ?? '';
}

/** The sections of this host's copy of `rules.cfg`. */
export function ruleSections(where: HostContext): Section[] {
  return readSections(textOf(where, RULES));
}

/** Ids of the rules, for completion. */
function knownRules(where: HostContext): string[] {
  return ruleSections(where).map(({ id }) => id);
}

/** Groups of Proxmox VE 8 that the manager has not turned into rules yet. */
export function oldGroups(where: HostContext): readonly Group[] {
  return readGroups(textOf(where, GROUPS));
}

/** The rules that cannot be satisfied in this cluster, with the reasons. */
export function droppedRules(where: HostContext, rules: readonly Rule[]): readonly DroppedRule[] {
  return compileRules(rules, clusterNodes(where)).dropped;
}

/**
 * Checks the rule `id` against the other rules and the cluster's nodes.
 * @throws PveError if it cannot be satisfied
 */
function requireFeasible(where: HostContext, sections: readonly Section[], id: string): void {
  const reasons = droppedRules(where, readRules(formatRuleSections(sections)))
    .filter(({ rule }) => rule === id)
    .map(({ reason }) => reason);
  if (reasons.length > 0) fail(`400 Rule '${id}' is invalid.\nresources: ${reasons.join(', ')}`);
}

/**
 * Checks the resources and nodes that a rule refers to.
 * @throws PveError if a resource is not configured or a node is not in the cluster
 */
function requireKnown(where: HostContext, { properties }: Section): void {
  const [rule] = readRules(formatRuleSections([{ type: 'node-affinity', id: 'new', properties }]));
  const sids = knownSids(where);
  const unmanaged = (rule?.resources ?? []).filter((sid) => !sids.includes(sid));
  if (unmanaged.length > 0) fail(`cannot use unmanaged resource(s) ${unmanaged.join(', ')}.`);
  const nodes = rule?.type === 'node-affinity' ? Object.keys(rule.nodes).sort() : [];
  const members = clusterNodes(where);
  const unknownNodes = nodes.filter((node) => !members.includes(node));
  if (unknownNodes.length > 0) fail(`cannot use non-existant node(s) ${unknownNodes.join(', ')}.`);
}

/**
 * Validates the rule that `changes` describes, then writes all rules.
 * @throws PveError if that rule is invalid or cannot be satisfied
 */
export function writeRule(process: Process, sections: readonly Section[], changes: Section): void {
  requireKnown(process, changes);
  requireFeasible(process, sections, changes.id);
  writeRules(process, sections);
}

export function writeRules({ ctx, host }: Process, sections: readonly Section[]): void {
  writeText(ctx, host, RULES, formatRuleSections(sections));
}
