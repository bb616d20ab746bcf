/** Datacenter > HA: the manager's status and the resources. */

import { type Context, isAtLeast } from '#course/web-interface/action.ts';
import { ARMING_ACTIONS } from '#course/web-interface/actions/ha/arming.ts';
import { editCrs } from '#course/web-interface/actions/ha/crs.ts';
import { guestsOf, sidOf } from '#course/web-interface/actions/ha/fields.ts';
import { addResource, editResource, removeResource } from '#course/web-interface/actions/ha/resources.ts';
import { hasFeature } from '#course/web-interface/features.ts';
import { type HaStatusRow, haResourceRows, haStatusRows } from '#shell/api/ha.ts';
import { isOn } from '#simulator/settings/values.ts';
import type { Part, Table } from '../../panel.ts';
import { NO_VALUE } from '../../values.ts';

/** Unlike `ha-manager status`, the page lists fencing before the master. */
const ROW_ORDER = ['quorum', 'fencing', 'master', 'lrm'] as const;

function statusTable(context: Context, status: readonly HaStatusRow[]): Table {
  const { text } = context;
  return {
    kind: 'table',
    title: text('status'),
    head: [text('type'), text('status')],
    tools: hasFeature(context, 'haToolbar') ? [...ARMING_ACTIONS, editCrs] : [],
    hasPageToolbar: true,
    rows: ROW_ORDER.flatMap((type) => status.filter((row) => row.type === type)).map(
      ({ id, type, status }) => ({ id, cells: [type, status] }),
    ),
  };
}

function resourceTable(context: Context, status: readonly HaStatusRow[]): Table {
  const { world, host, text } = context;
  const hasRules = isAtLeast(context, '9');
  const hasAutoRebalance = hasFeature(context, 'autoRebalance');
  const names = new Map(guestsOf(context).map((guest) => [sidOf(guest), guest.name]));
  const settings = new Map(haResourceRows(world, host).map((row) => [row.sid, row]));
  const services = status.filter(({ type }) => type === 'service');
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
      ...(hasAutoRebalance ? [text('autoRebalance')] : []),
      text('description'),
    ],
    minor: [4, 5, 7, 8],
    tools: [addResource, editResource, removeResource],
    open: editResource,
    rows: services.map(({ sid = '', state, node, max_restart, max_relocate, comment = '' }) => {
      const resource = settings.get(sid);
      return {
        id: sid,
        cells: [
          sid,
          state === 'error' ? { text: state, mark: 'error' } : (state ?? NO_VALUE),
          ...[node, names.get(sid), max_restart, max_relocate].map((value) => String(value ?? NO_VALUE)),
          hasRules
            ? text(isOn(String(resource?.failback ?? 1)) ? 'yes' : 'no')
            : String(resource?.group ?? ''),
          // The simulator cannot exclude a resource from rebalancing.
          ...(hasAutoRebalance ? [text('yes')] : []),
          comment,
        ],
      };
    }),
  };
}

export function statusParts(context: Context): Part[] {
  const status = haStatusRows(context.world, context.host);
  return [statusTable(context, status), resourceTable(context, status)];
}
