/** Datacenter > HA: what the manager knows, its resources, and the rules or groups of the release. */
import { haResourceRows, haStatusRows } from '../../../../../shell/api/ha.ts';
import {
  areGroupsRules,
  type HaRuleRow,
  haGroupRows,
  haRuleRows,
} from '../../../../../shell/api/ha-rules.ts';
import type { GuestResourceRow } from '../../../../../shell/api/resources.ts';
import { isSet } from '../../../../../simulator/pmxcfs/section-config.ts';
import type { Cell, Page, Table } from '../../panel.ts';
import { NOTHING, yesCell } from '../../values.ts';
import { isAtLeast, type Viewer } from '../../viewer.ts';
import { haTools, sidOf } from '../tools/ha.ts';
import { ruleTools } from '../tools/ha-rules.ts';

function resourceTable(viewer: Viewer, guests: readonly GuestResourceRow[]): Table {
  const { world, host, text } = viewer;
  const hasRules = isAtLeast(viewer, '9');
  const services = haStatusRows(world, host).filter(({ type }) => type === 'service');
  const groupOf = (sid: string) => haResourceRows(world, host).find((row) => row.sid === sid)?.group;
  return {
    kind: 'table',
    title: text('resources'),
    head: [
      'ID',
      text('state'),
      text('node'),
      text('name'),
      text('maxRestart'),
      text('maxRelocate'),
      hasRules ? 'Failback' : text('group'),
      text('description'),
    ],
    tools: haTools(viewer, guests),
    rows: services.map(({ sid = '', state, node, max_restart, max_relocate, failback, comment }) => {
      const name = guests.find((guest) => sidOf(guest) === sid)?.name;
      const last = hasRules ? text(failback === 0 ? 'no' : 'yes') : String(groupOf(sid) ?? '');
      return {
        id: sid,
        cells: [
          sid,
          state === 'error' ? { text: state, mark: 'error' } : (state ?? NOTHING),
          ...[node, name, max_restart, max_relocate].map((value) => String(value ?? NOTHING)),
          last,
          comment ?? '',
        ],
      };
    }),
  };
}

/** Which nodes resources prefer, and which resources stay together or apart: two lists, as in Proxmox VE 9. */
function ruleTables(viewer: Viewer, guests: readonly GuestResourceRow[]): Table[] {
  const { world, host, text } = viewer;
  const rowsOf = (type: string, cells: (rule: HaRuleRow) => Cell[]) =>
    haRuleRows(world, host)
      .filter((rule) => rule.type === type)
      .map((rule) => ({
        id: rule.rule ?? '',
        cells: [yesCell(!isSet(rule.disable), text), ...cells(rule), rule.comment ?? ''],
      }));
  return [
    {
      kind: 'table',
      title: text('nodeAffinityRules'),
      head: [text('enabled'), text('strict'), text('haResources'), text('nodes'), text('comment')],
      tools: ruleTools(viewer, guests),
      rows: rowsOf('node-affinity', ({ strict, resources = '', nodes = '' }) => [
        text(isSet(strict) ? 'yes' : 'no'),
        resources,
        nodes,
      ]),
    },
    {
      kind: 'table',
      title: text('resourceAffinityRules'),
      head: [text('enabled'), text('affinity'), text('haResources'), text('comment')],
      rows: rowsOf('resource-affinity', ({ affinity = '', resources = '' }) => [affinity, resources]),
    },
  ];
}

function groupsTable({ world, host, text }: Viewer): Table {
  return {
    kind: 'table',
    title: text('groups'),
    head: [text('group'), 'restricted', 'nofailback', text('nodes'), text('comment')],
    rows: haGroupRows(world, host).map(
      ({ group = '', restricted, nofailback, nodes = '', comment = '' }) => ({
        id: group,
        cells: [
          group,
          text(restricted === '1' ? 'yes' : 'no'),
          text(nofailback === '1' ? 'yes' : 'no'),
          nodes,
          comment,
        ],
      }),
    ),
  };
}

function statusTable({ world, host, text }: Viewer): Table {
  return {
    kind: 'table',
    title: text('status'),
    head: [text('type'), text('status')],
    rows: haStatusRows(world, host)
      .filter(({ type }) => type !== 'service')
      .map(({ id, type, status }) => ({ id, cells: [type, status] })),
  };
}

export function haPage(viewer: Viewer, guests: readonly GuestResourceRow[]): Page {
  const parts = () => [
    statusTable(viewer),
    resourceTable(viewer, guests),
    ...(areGroupsRules(viewer.world, viewer.host) ? ruleTables(viewer, guests) : [groupsTable(viewer)]),
  ];
  return { id: 'ha', title: 'HA', parts };
}
