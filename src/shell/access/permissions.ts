/** Computes a user's effective privileges from direct and inherited roles (`PVE::RPCEnvironment`). */
import type { Permission, UserConfig } from './user-config.ts';

/** Maps each privilege to whether it propagates. */
type Privileges = Readonly<Record<string, boolean>>;

/** Paths that are always checked. */
const DEFAULT_PATHS = ['/', '/access', '/access/groups', '/nodes', '/pool', '/sdn', '/storage', '/vms'];

/** The path and its ancestors, starting at the root. */
function pathChain(path: string): readonly string[] {
  const parts = path.split('/').filter(Boolean);
  return ['/', ...parts.map((_, at) => `/${parts.slice(0, at + 1).join('/')}`)];
}

/**
 * Effective roles at a path. Deeper entries replace inherited ones, and a user's roles replace those of their groups.
 */
function rolesAt({ groups, permissions }: UserConfig, userid: string, path: string): readonly Permission[] {
  let roles: readonly Permission[] = [];
  for (const ancestor of pathChain(path)) {
    const here = permissions.filter((one) => one.path === ancestor && (one.isInherited || ancestor === path));
    const own = here.filter(({ type, id }) => type !== 'group' && id === userid);
    const ofGroups = here.filter(({ type, id }) => type === 'group' && groups[id]?.users.includes(userid));
    if (own.length > 0) roles = own;
    else if (ofGroups.length > 0) roles = ofGroups;
  }
  return roles.some(({ role }) => role === 'NoAccess') ? [] : roles;
}

/** The path of the pool that a guest or storage belongs to, whose roles also apply. */
function poolPath({ pools }: UserConfig, path: string): string | undefined {
  const [, kind, name = ''] = /^\/(vms|storage)\/(.+)$/.exec(path) ?? [];
  const found = Object.entries(pools).find(([, { vmids, storages }]) =>
    (kind === 'vms' ? vmids : storages).includes(name),
  );
  return kind === undefined || found === undefined ? undefined : `/pool/${found[0]}`;
}

/** A user's privileges at a path. `roles` maps each role to its privileges. */
export function privilegesAt(
  config: UserConfig,
  roles: Readonly<Record<string, readonly string[]>>,
  userid: string,
  path: string,
): Privileges {
  if (userid === 'root@pam')
    return Object.fromEntries((roles.Administrator ?? []).map((privilege) => [privilege, true]));
  const pool = poolPath(config, path);
  const given = [
    ...(pool === undefined ? [] : rolesAt(config, userid, pool)),
    ...rolesAt(config, userid, path),
  ];
  return Object.fromEntries(
    given.flatMap(({ role, isInherited }) =>
      (roles[role] ?? []).map((privilege) => [privilege, isInherited]),
    ),
  );
}

/** A user's privileges by path, omitting paths without any. */
export function allPrivilegesOf(
  config: UserConfig,
  roles: Readonly<Record<string, readonly string[]>>,
  userid: string,
): Readonly<Record<string, Privileges>> {
  const inPools = Object.values(config.pools).flatMap(({ vmids, storages }) => [
    ...vmids.map((vmid) => `/vms/${vmid}`),
    ...storages.map((storage) => `/storage/${storage}`),
  ]);
  const paths = [
    ...new Set([...DEFAULT_PATHS, ...config.permissions.map(({ path }) => path), ...inPools]),
  ].sort();
  const found = paths.map((path) => [path, privilegesAt(config, roles, userid, path)] as const);
  return Object.fromEntries(found.filter(([, privileges]) => Object.keys(privileges).length > 0));
}
