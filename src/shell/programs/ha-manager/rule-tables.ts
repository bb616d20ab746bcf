/** `ha-manager rules list` and `rules config`: print the HA rules as tables. */
import { allRules } from '#simulator/ha/live/move-preview.ts';
import type { Rule } from '#simulator/ha/rules/types.ts';
import type { ResponseSchema } from '../../api/schema.ts';
import { type CommandDeclaration, enumValidator, type Parameters } from '../../pve-cli/declaration.ts';
import { printResult } from '../../pve-cli/print-result.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process } from '../../types.ts';
import { knownSids } from './resource-config.ts';
import { droppedRules, RULE_TYPES } from './rule-config.ts';

const RULES: ResponseSchema = { kind: 'list', properties: {} };
const COLUMNS = ['enabled', 'state', 'rule', 'type', 'resources', 'comment'];

type Row = Readonly<Record<string, string>>;

function rowOf({ id, type, isDisabled, resources, comment = '' }: Rule, isDropped: boolean): Row {
  return {
    enabled: isDisabled ? '0' : '1',
    state: isDropped ? 'ignored (conflicts)' : 'in use',
    rule: id,
    type,
    resources: resources.join(','),
    comment,
  };
}

function rowsOf(process: Process, { text }: Parameters): Row[] {
  const rules = allRules(process.ctx.world, process.host);
  const dropped = droppedRules(process, rules);
  return rules
    .filter(({ type }) => text.type === undefined || type === text.type)
    .filter(({ resources }) => text.resource === undefined || resources.includes(text.resource))
    .map((rule) =>
      rowOf(
        rule,
        dropped.some(({ rule: id }) => id === rule.id),
      ),
    );
}

function tableCommand(word: string, description: string, columns: readonly string[]): CommandDeclaration {
  return {
    words: ['rules', word],
    implementedBy: 'PVE::API2::HA::Rules',
    arguments: [],
    options: [
      {
        name: 'resource',
        type: 'string',
        candidates: knownSids,
        description: 'List only the rules that apply to this HA resource.',
      },
      {
        name: 'type',
        type: 'string',
        valueText: '<node-affinity | resource-affinity>',
        refuse: enumValidator(RULE_TYPES),
        description: 'List only rules of this type.',
      },
    ],
    hasFormatOptions: true,
    description,
    run: (process, parameters) =>
      syncProgram(() => printResult(process, parameters, RULES, rowsOf(process, parameters), { columns })),
  };
}

export const ruleTableCommands: readonly CommandDeclaration[] = [
  tableCommand('list', 'List the HA rules.', ['rule']),
  tableCommand('config', 'Show the HA rules with their settings, and whether each one is in use.', COLUMNS),
];
