/** Migrates version 1 of the "My cluster" share link to the current format. */
import * as z from 'zod/mini';
import type { InputIssue, LocalResource } from './inventory.ts';
import type { ClusterTopic } from './topics.ts';

const flag = z.optional(z.boolean());

/**
 * A guest in version 1, with only the fields that have changed since. The migrated result is checked against the
 * current schema.
 */
const guestSchema = z.looseObject({
  isHa: flag,
  isStopped: flag,
  constraint: z.optional(z.enum(['device', 'group'])),
  replicas: z.array(z.looseObject({ isStale: flag })),
});

const linkSchema = z.looseObject({
  inventory: z.looseObject({
    name: z.string(),
    nodes: z.array(z.looseObject({ name: z.string(), addresses: z.array(z.string()) })),
    pools: z.array(z.looseObject({ name: z.string() })),
    links: z.optional(z.number()),
    isHaUnknown: flag,
    isReplicationUnknown: flag,
    hasResourceAffinity: flag,
    guests: z.array(guestSchema),
  }),
});

const UNNAMED_TIE: LocalResource = { kind: 'other', key: 'other', value: '' };
const UNREAD_RULES: InputIssue = { kind: 'unclear', topic: 'haRules', text: 'resource-affinity' };

function migrateGuest({ constraint, replicas, ...guest }: z.infer<typeof guestSchema>) {
  return {
    ...guest,
    replicas: replicas.map(({ isStale, ...replica }) => ({
      ...replica,
      ...(isStale && { state: 'failing' }),
    })),
    ...(guest.isHa && { haState: guest.isStopped ? 'stopped' : 'started' }),
    ...(constraint === 'device' && { ties: [UNNAMED_TIE] }),
    ...(constraint === 'group' && { isGroupUnknown: true }),
  };
}

/** Detects an anonymised inventory by its names, because version 1 had no flag for that. */
function hasNeutralNames({ name, nodes, pools }: z.infer<typeof linkSchema>['inventory']): boolean {
  return (
    name === 'cluster' &&
    nodes.every((node) => /^node\d+$/.test(node.name) && node.addresses.length === 0) &&
    pools.every((pool) => /^pool\d+$/.test(pool.name))
  );
}

/**
 * Converts a link's JSON to the current format; undefined if it is damaged. Version 1 held nothing about the state of
 * HA, networks, RAM or backups. Those topics count as not read, so the verdict is never "ok".
 */
export function migrateClusterLink(json: unknown): unknown {
  const link = linkSchema.safeParse(json).data;
  if (!link) return undefined;
  const { isHaUnknown, isReplicationUnknown, hasResourceAffinity, guests, ...inventory } = link.inventory;
  const read: ClusterTopic[] = [];
  if (inventory.links !== undefined) read.push('corosync');
  if (!isHaUnknown) read.push('haResources');
  if (!isReplicationUnknown) read.push('replication');
  const flaws = hasResourceAffinity ? [UNREAD_RULES] : [];
  const isAnonymised = hasNeutralNames(link.inventory) || undefined;
  return {
    ...link,
    inventory: { ...inventory, isAnonymised, read, flaws, guests: guests.map(migrateGuest) },
  };
}
