/** The pages for HA placement: the affinity rules of Proxmox VE 9, and the groups of 7 and 8. */
import type { Context } from '#course/web-interface/action.ts';
import { createGroup, editGroup, removeGroup } from '#course/web-interface/actions/ha/groups.ts';
import { NODE_RULE_ACTIONS, RESOURCE_RULE_ACTIONS } from '#course/web-interface/actions/ha/rules.ts';
import { type HaRuleRow, haGroupRows, haRuleRows } from '#shell/api/ha-rules.ts';
import { RULES, readText } from '#simulator/ha/live/files.ts';
import { compileRules } from '#simulator/ha/rules/compile.ts';
import { readRules } from '#simulator/ha/rules/parse.ts';
import { isOn } from '#simulator/settings/values.ts';
import type { Cell, Part, Row } from '../../panel.ts';
import { yesNoCell } from '../../values.ts';

export function ruleParts({ world, host, text, resources }: Context): Part[] {
  const nodes = resources.flatMap((row) => (row.type === 'node' ? [row.node] : []));
  const { dropped } = compileRules(readRules(readText(world, host, RULES) ?? ''), nodes);
  const stateCell = (id: string): Cell => {
    const reasons = dropped.filter(({ rule }) => rule === id).map(({ reason }) => reason);
    return reasons.length > 0
      ? { text: reasons.join(', '), mark: 'warning' }
      : { text: text('ok'), mark: 'available' };
  };
  const rowsOf = (type: string, cells: (rule: HaRuleRow) => Cell[]): Row[] =>
    haRuleRows(world, host)
      .filter((rule) => rule.type === type)
      .map((rule) => {
        const { rule: id = '', disable, comment = '' } = rule;
        return {
          id,
          cells: [yesNoCell(!isOn(disable), text), stateCell(id), ...cells(rule), comment],
        };
      });
  const head = (...extraColumns: string[]) => [
    text('enabled'),
    text('state'),
    ...extraColumns,
    text('comment'),
  ];
  return [
    {
      kind: 'table',
      title: text('nodeAffinityRules'),
      head: head(text('strict'), text('haResources'), text('nodes')),
      minor: [5],
      tools: Object.values(NODE_RULE_ACTIONS),
      open: NODE_RULE_ACTIONS.edit,
      rows: rowsOf('node-affinity', (rule) => [
        text(isOn(rule.strict) ? 'yes' : 'no'),
        rule.resources ?? '',
        rule.nodes ?? '',
      ]),
    },
    {
      kind: 'table',
      title: text('resourceAffinityRules'),
      head: head(text('affinity'), text('haResources')),
      minor: [4],
      tools: Object.values(RESOURCE_RULE_ACTIONS),
      open: RESOURCE_RULE_ACTIONS.edit,
      rows: rowsOf('resource-affinity', (rule) => [rule.affinity ?? '', rule.resources ?? '']),
    },
  ];
}

export function groupParts({ world, host, text }: Context): Part[] {
  const yesOrNo = (value: string | undefined) => text(isOn(value) ? 'yes' : 'no');
  return [
    {
      kind: 'table',
      title: text('page.ha-groups'),
      hidesTitle: true,
      head: [text('group'), 'restricted', 'nofailback', text('nodes'), text('comment')],
      tools: [createGroup, editGroup, removeGroup],
      open: editGroup,
      rows: haGroupRows(world, host).map(
        ({ group = '', restricted, nofailback, nodes = '', comment = '' }) => ({
          id: group,
          cells: [group, yesOrNo(restricted), yesOrNo(nofailback), nodes, comment],
        }),
      ),
    },
  ];
}
