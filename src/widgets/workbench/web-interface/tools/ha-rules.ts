/** Add and Remove of the rules that let HA resources prefer nodes, as `ha-manager rules` does them. */

import { configuredNodes } from '../../../../shell/api/cluster-config.ts';
import { haResourceRows } from '../../../../shell/api/ha.ts';
import { haRuleRows } from '../../../../shell/api/ha-rules.ts';
import type { GuestResourceRow } from '../../../../shell/api/resources.ts';
import type { Field, Form, FormValues, Order, Tool } from '../panel.ts';
import { labelOf } from '../tree/item.ts';
import type { Viewer } from '../viewer.ts';
import { sidOf } from './ha.ts';
import { freeId, optionsText, removeTool } from './lines.ts';

const priorityOf = (node: string) => `priority-${node}`;

/** `PMX1:2,PMX2`: the chosen nodes, each with its priority where it has one. */
function nodesText(nodes: readonly string[], values: FormValues): string {
  return nodes
    .filter((node) => values[node] === '1')
    .map((node) => {
      const priority = Number(values[priorityOf(node)] ?? 0);
      return priority > 0 ? `${node}:${priority}` : node;
    })
    .join(',');
}

function nodeFields({ text }: Viewer, nodes: readonly string[]): Field[] {
  return nodes.flatMap((node): Field[] => [
    { kind: 'switch', name: node, label: `${text('node')} ${node}`, value: '0' },
    {
      kind: 'number',
      name: priorityOf(node),
      label: `${text('priority')} ${node}`,
      value: '0',
      minimum: 0,
      maximum: 1000,
    },
  ]);
}

/** Undefined as long as HA looks after nothing. */
function addRuleOrder(viewer: Viewer, guests: readonly GuestResourceRow[]): Order | undefined {
  const { world, host, text } = viewer;
  const sids = haResourceRows(world, host).map(({ sid }) => sid);
  if (sids.length === 0) return undefined;
  const nodes = configuredNodes(world, host).map(({ name }) => name);
  const nameOf = (sid: string) => {
    const guest = guests.find((one) => sidOf(one) === sid);
    return guest ? labelOf(guest) : sid;
  };
  const chosenOf = (values: FormValues) => sids.filter((sid) => values[sid] === '1').join(',');
  const form: Form = {
    title: `${text('add')}: ${text('nodeAffinity')}`,
    fields: [
      ...sids.map((sid) => ({
        kind: 'switch' as const,
        name: sid,
        label: nameOf(sid),
        value: sids.length === 1 ? '1' : '0',
      })),
      { kind: 'switch', name: 'strict', label: text('strict'), value: '0' },
      ...nodeFields(viewer, nodes),
      { kind: 'text', name: 'comment', label: text('comment'), value: '' },
    ],
    submit: text('add'),
    notesFor: (values) =>
      chosenOf(values) && nodesText(nodes, values) ? [] : [{ mark: 'error', text: text('ruleNeeds') }],
    linesFor: (values) => {
      const { strict = '0', comment = '' } = values;
      const what = `--resources ${chosenOf(values)} --nodes ${nodesText(nodes, values)}`;
      const more = optionsText({ strict, comment }, { strict: '0' });
      const taken = haRuleRows(world, host).map(({ rule }) => rule);
      return [`ha-manager rules add node-affinity ${freeId('ha-rule', 1, taken)} ${what}${more}`];
    },
  };
  return { kind: 'ask', host, form };
}

/** The buttons above the rules for nodes. */
export function ruleTools(viewer: Viewer, guests: readonly GuestResourceRow[]): Tool[] {
  return [
    { label: viewer.text('add'), orderFor: () => addRuleOrder(viewer, guests) },
    removeTool(viewer, 'ha-manager rules remove'),
  ];
}
