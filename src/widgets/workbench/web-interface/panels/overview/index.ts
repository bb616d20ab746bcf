/** Registers the Search pages, the datacenter's Summary and the pages of resource pools. */
import type { Context } from '#course/web-interface/action.ts';
import { poolsOf } from '#shell/api/pools.ts';
import type { ResourceRow } from '#shell/api/resources.ts';
import { type Area, factsTable } from '../../panel.ts';
import { resourcesTable } from './search.ts';
import { summaryParts } from './summary.ts';

function membersOf({ resources, selected }: Context): ResourceRow[] {
  const pool = selected?.type === 'pool' ? selected.pool : undefined;
  return resources.filter((row) => row.type !== 'pool' && row.type !== 'node' && row.pool === pool);
}

function resourcesOnNode({ resources, node }: Context): ResourceRow[] {
  return resources.filter((row) => row.type !== 'pool' && row.type !== 'node' && row.node === node);
}

function poolSummary({ world, host, text, selected }: Context) {
  const pool = poolsOf(world, host).find(({ name }) => selected?.id === `/pool/${name}`);
  return [factsTable(text('status'), [[text('comment'), pool?.comment ?? '']])];
}

const search = (context: Context, rows = context.resources) => [
  resourcesTable(context, rows, context.text('search')),
];

export const OVERVIEW_AREA: Area = {
  pages: {
    datacenter: { search, summary: summaryParts },
    folder: { search },
    node: { search: (context) => search(context, resourcesOnNode(context)) },
    pool: {
      summary: poolSummary,
      members: (context) => [resourcesTable(context, membersOf(context), context.text('members'))],
    },
  },
};
