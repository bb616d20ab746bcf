/** The `ha-manager rules` subcommands that change HA rules: `add`, `set` and `remove`. */

import { REQUIRED_PROPERTIES } from '#simulator/ha/live/rules-text.ts';
import type { Rule } from '#simulator/ha/rules/types.ts';
import { hasQuorum } from '#simulator/pmxcfs/cluster-status.ts';
import type { Section } from '#simulator/pmxcfs/section-config.ts';
import { splitList } from '#simulator/settings/values.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { NotSimulated } from '../../not-simulated.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { withHaLock } from './ha-lock.ts';
import {
  ADD_OPTIONS,
  oldGroups,
  RULE_TYPES,
  ruleArgument,
  ruleSections,
  ruleTypeArgument,
  SET_OPTIONS,
  TYPE_SPECIFIC_OPTIONS,
  writeRule,
  writeRules,
} from './rule-config.ts';

const API_MODULE = 'PVE::API2::HA::Rules';

/** The parsed arguments of a rule command. `type` has already been validated. */
interface RuleArguments {
  readonly type: Rule['type'];
  readonly id: string;
  readonly properties: Readonly<Record<string, string>>;
  readonly toDelete: readonly string[];
}

function ruleArgumentsOf({ text }: Parameters): RuleArguments {
  const { type: word, rule: id = '', delete: removed = '', ...properties } = text;
  const type = word === 'resource-affinity' ? word : 'node-affinity';
  return { type, id, properties, toDelete: splitList(removed) };
}

function* add(process: Process, { type, id, properties }: RuleArguments): ProgramRun {
  const { ctx, host } = process;
  yield* waitForDelivery(ctx, host);
  if (!hasQuorum(ctx.world, host)) fail('cluster not ready - no quorum?');
  if (oldGroups(process).length > 0) fail('cannot create ha rule: ha groups have not been migrated yet');
  const missing = REQUIRED_PROPERTIES[type].find((name) => properties[name] === undefined);
  if (missing !== undefined) fail(`missing value for required option '${missing}'`);
  return withHaLock(process, 'create ha rule failed', () => {
    const sections = ruleSections(process);
    if (sections.some((section) => section.id === id)) fail(`HA rule '${id}' already defined`);
    const added = { type, id, properties };
    writeRule(process, [...sections, added], added);
  });
}

/**
 * Validates the properties named by `--delete`.
 * @throws PveError if one is unknown, required or also being set
 */
function requireDeletable(type: Rule['type'], { toDelete, properties }: RuleArguments): void {
  for (const name of toDelete) {
    const isKnown = [
      ...REQUIRED_PROPERTIES[type],
      ...TYPE_SPECIFIC_OPTIONS[type],
      'comment',
      'disable',
    ].includes(name);
    if (!isKnown) fail(`no such option '${name}'`);
    if (REQUIRED_PROPERTIES[type].includes(name)) fail(`unable to delete required option '${name}'`);
    if (properties[name] !== undefined) fail(`cannot set and delete property '${name}' at the same time!`);
  }
}

function changedSection(section: Section, { properties, toDelete }: RuleArguments): Section {
  const kept = Object.entries(section.properties).filter(([name]) => !toDelete.includes(name));
  return { ...section, properties: { ...Object.fromEntries(kept), ...properties } };
}

function* set(process: Process, typed: RuleArguments): ProgramRun {
  yield* waitForDelivery(process.ctx, process.host);
  if (oldGroups(process).length > 0) fail('cannot update ha rule: ha groups have not been migrated yet');
  return withHaLock(process, 'update HA rules failed', () => {
    const sections = ruleSections(process);
    const section = sections.find(({ id }) => id === typed.id);
    if (section === undefined) return fail(`HA rule '${typed.id}' does not exist`);
    if (section.type !== typed.type) fail("unexpected property 'type'");
    requireDeletable(typed.type, typed);
    const changed = changedSection(section, typed);
    const all = sections.map((one) => (one.id === typed.id ? changed : one));
    writeRule(process, all, { ...section, properties: typed.properties });
  });
}

function* remove(process: Process, id: string): ProgramRun {
  yield* waitForDelivery(process.ctx, process.host);
  return withHaLock(process, 'delete ha rule failed', () =>
    writeRules(
      process,
      ruleSections(process).filter((section) => section.id !== id),
    ),
  );
}

/** Returns an error for each option that belongs only to the other rule type. */
function validateOptionsForType({ type, properties }: RuleArguments): readonly string[] {
  // Versions of pve-ha-manager after the simulated one have this option for both types.
  if (type === 'node-affinity' && properties.affinity !== undefined)
    throw new NotSimulated('--affinity for a node affinity rule');
  const foreignOptions = RULE_TYPES.filter((other) => other !== type).flatMap(
    (other) => TYPE_SPECIFIC_OPTIONS[other],
  );
  return foreignOptions
    .filter((name) => properties[name] !== undefined)
    .map(
      (name) =>
        `${name}: property is not defined in schema and the schema does not allow additional properties`,
    );
}

function changeCommand(
  verb: 'add' | 'set',
  description: string,
  change: (process: Process, typed: RuleArguments) => ProgramRun,
): CommandDeclaration {
  return {
    words: ['rules', verb],
    implementedBy: API_MODULE,
    arguments: [ruleTypeArgument, verb === 'add' ? { ...ruleArgument, candidates: () => [] } : ruleArgument],
    options: verb === 'add' ? ADD_OPTIONS : SET_OPTIONS,
    description,
    verifyTogether: (parameters) => validateOptionsForType(ruleArgumentsOf(parameters)),
    run: (process, parameters) => catchPveError(process, () => change(process, ruleArgumentsOf(parameters))),
  };
}

export const ruleCommands: readonly CommandDeclaration[] = [
  changeCommand('add', 'Create an HA rule that controls where resources run.', add),
  changeCommand('set', 'Change the settings of an HA rule.', set),
  {
    words: ['rules', 'remove'],
    implementedBy: API_MODULE,
    arguments: [ruleArgument],
    options: [],
    description: 'Delete an HA rule.',
    run: (process, { text }) => catchPveError(process, () => remove(process, text.rule ?? '')),
  },
];
