/** Builds the keys under which `zfs allow` permissions are stored, and derives the permissions of a new dataset. */
import type { Dataset, Delegations } from '../dataset-types.ts';
import type { Pool } from '../types.ts';
import { lineage } from './names.ts';

/** The holder of a permission: a named set, the creator of a dataset, a user, a group or everyone. */
export type GranteeKind = 'set' | 'create' | 'user' | 'group' | 'everyone';

export interface Grantee {
  readonly kind: GranteeKind;
  /** Number of a user or group, `@name` of a set; empty for the others. */
  readonly name: string;
}

/** Whether a permission applies to the dataset or its descendants; `none` for sets and create-time permissions. */
export type Locality = 'local' | 'descendent' | 'none';

export const GRANTEE_LETTERS = { set: 's', create: 'c', user: 'u', group: 'g', everyone: 'e' } as const;

export const LOCALITIES = { local: 'l', descendent: 'd', none: '-' } as const;

export function delegationKey({ kind, name }: Grantee, locality: Locality): string {
  return `${GRANTEE_LETTERS[kind]}${LOCALITIES[locality]}$${name}`;
}

export function withPermissions(old: Delegations, key: string, permissions: readonly string[]): Delegations {
  return { ...old, [key]: [...new Set([...(old[key] ?? []), ...permissions])].sort() };
}

/** The key for a dataset's creator, who is always root in the simulation. */
const CREATOR = delegationKey({ kind: 'user', name: '0' }, 'local');

const CREATE_TIME = delegationKey({ kind: 'create', name: '' }, 'none');

/** The create-time permissions that a new dataset's ancestors grant to its creator (`dsl_deleg_set_create_perms()`). */
export function createTimeDelegations(pool: Pool, name: string): Pick<Dataset, 'delegations'> {
  const above = lineage(name).slice(1);
  const permissions = above.flatMap(
    (ancestor) => pool.content.datasets[ancestor]?.delegations?.[CREATE_TIME] ?? [],
  );
  return permissions.length === 0 ? {} : { delegations: withPermissions({}, CREATOR, permissions) };
}
