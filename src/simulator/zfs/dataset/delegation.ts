/** `zfs allow` and `zfs unallow`: delegated permissions on a dataset and its descendants (`dsl_deleg.c`). */

import type { Dataset, Delegations } from '../dataset-types.ts';
import type { ZfsContext } from '../pool-state.ts';
import type { Pool } from '../types.ts';
import {
  delegationKey,
  GRANTEE_LETTERS,
  type Grantee,
  type GranteeKind,
  LOCALITIES,
  withPermissions,
} from './delegation-keys.ts';
import { isPermission } from './delegation-permissions.ts';
import { poolRefusal } from './lookup.ts';
import type { DatasetRefusal } from './refusal.ts';
import { changeDataset } from './snapshot.ts';

const KINDS: readonly GranteeKind[] = ['set', 'create', 'user', 'group', 'everyone'];

export interface Delegation {
  readonly who: readonly Grantee[];
  /** The permissions to grant or revoke. When revoking, undefined means all of them. */
  readonly permissions: readonly string[] | undefined;
  readonly isLocal: boolean;
  readonly isDescendent: boolean;
}

export type DelegationRefusal =
  DatasetRefusal | { readonly rule: 'delegate.unknown-permission'; readonly name: string };

function keysOf({ who, isLocal, isDescendent }: Delegation): readonly string[] {
  return who.flatMap((one) => {
    if (one.kind === 'set' || one.kind === 'create') return [delegationKey(one, 'none')];
    return [
      ...(isLocal ? [delegationKey(one, 'local')] : []),
      ...(isDescendent ? [delegationKey(one, 'descendent')] : []),
    ];
  });
}

function withdrawn(old: Delegations, key: string, permissions: readonly string[] | undefined): Delegations {
  const { [key]: own, ...others } = old;
  const left = permissions && own?.filter((permission) => !permissions.includes(permission));
  return left === undefined || left.length === 0 ? others : { ...others, [key]: left };
}

function refusalOf(pool: Pool, { permissions }: Delegation): DelegationRefusal | undefined {
  const unknown = permissions?.find((name) => !isPermission(name));
  return unknown === undefined ? poolRefusal(pool) : { rule: 'delegate.unknown-permission', name: unknown };
}

function change(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  name: string,
  delegation: Delegation,
  step: (old: Delegations, key: string) => Delegations,
): DelegationRefusal | undefined {
  const refusal = refusalOf(pool, delegation);
  if (refusal) return refusal;
  changeDataset(ctx, host, pool, name, ({ delegations = {}, ...dataset }) => {
    const next = keysOf(delegation).reduce(step, delegations);
    return Object.keys(next).length === 0 ? dataset : { ...dataset, delegations: next };
  });
  return undefined;
}

/** Grants permissions in addition to the existing ones. */
export function allow(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  name: string,
  delegation: Delegation,
): DelegationRefusal | undefined {
  const permissions = delegation.permissions ?? [];
  return change(ctx, host, pool, name, delegation, (old, key) => withPermissions(old, key, permissions));
}

/** Revokes the named permissions, or all if none are named. Ignores those that were never granted. */
export function unallow(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  name: string,
  delegation: Delegation,
): DelegationRefusal | undefined {
  const { permissions } = delegation;
  return change(ctx, host, pool, name, delegation, (old, key) => withdrawn(old, key, permissions));
}

/** One permission of one grantee on a dataset. */
export interface GrantedPermission {
  readonly who: Grantee;
  readonly permission: string;
  readonly isLocal: boolean;
  readonly isDescendent: boolean;
}

function granteeOf(key: string): Grantee {
  return { kind: KINDS.find((kind) => GRANTEE_LETTERS[kind] === key[0]) ?? 'everyone', name: key.slice(3) };
}

function compareText(a: string, b: string): number {
  return a === b ? 0 : a < b ? -1 : 1;
}

function compareGrantees(a: Grantee, b: Grantee): number {
  return KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind) || compareText(a.name, b.name);
}

/** All permissions granted on this dataset, sorted by grantee and then by name. */
export function permissionsGrantedOn({ delegations = {} }: Dataset): readonly GrantedPermission[] {
  const found = new Map<string, GrantedPermission>();
  for (const [key, permissions] of Object.entries(delegations)) {
    for (const permission of permissions) {
      const who = granteeOf(key);
      const id = `${delegationKey(who, 'none')} ${permission}`;
      const old = found.get(id);
      const isLocal = old?.isLocal === true || key[1] === LOCALITIES.local;
      const isDescendent = old?.isDescendent === true || key[1] === LOCALITIES.descendent;
      found.set(id, { who, permission, isLocal, isDescendent });
    }
  }
  return [...found.values()].sort(
    (a, b) => compareGrantees(a.who, b.who) || compareText(a.permission, b.permission),
  );
}
