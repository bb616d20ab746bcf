/** API responses for users, groups, roles and permissions. */
import type { World } from '#simulator/cluster.ts';
import { readText } from '#simulator/ha/live/files.ts';
import type { Section } from '#simulator/pmxcfs/section-config.ts';
import type { ApiObject } from '../api/schema.ts';
import { fail } from '../pve-cli/errors.ts';
import { realmsOf } from './realms.ts';
import { specialRoles } from './roles.ts';
import { readUserConfig, USER_CFG, type User, type UserConfig } from './user-config.ts';

/** Parses this host's copy of user.cfg. */
export function userConfigOf(world: World, host: string): UserConfig {
  return readUserConfig(readText(world, host, USER_CFG) ?? '');
}

/** All built-in and custom roles with their privileges. */
export function rolesOf(world: World, host: string): Readonly<Record<string, readonly string[]>> {
  return { ...userConfigOf(world, host).roles, ...specialRoles(world.os[host]) };
}

function groupsAndTokens({ groups, tokens }: UserConfig, userid: string): ApiObject {
  const names = Object.keys(groups).filter((name) => groups[name]?.users.includes(userid));
  const own = Object.keys(tokens).filter((id) => id.startsWith(`${userid}!`));
  return {
    groups: names.sort().join(),
    ...(own.length === 0 ? {} : { tokens: own.map((id) => ({ tokenid: id.slice(userid.length + 1) })) }),
  };
}

function userRow(
  { config, realms }: { readonly config: UserConfig; readonly realms: readonly Section[] },
  userid: string,
  user: User,
  isFull: boolean,
): ApiObject {
  const { isEnabled, expire, ...texts } = user;
  const realm = userid.slice(userid.lastIndexOf('@') + 1);
  const type = realms.find(({ id }) => id === realm)?.type;
  return {
    userid,
    enable: Number(isEnabled),
    expire,
    ...Object.fromEntries(Object.entries(texts).filter(([, value]) => value !== '')),
    ...(type === undefined ? {} : { 'realm-type': type }),
    ...(isFull ? groupsAndTokens(config, userid) : {}),
  };
}

interface UserFilter {
  /** Selects only enabled (`1`) or only disabled (`0`) users. */
  readonly enabled?: string;
  /** If `1`, each user's groups and tokens are included. */
  readonly full?: string;
}

/** Lists the users (`/access/users`). */
export function userRows(world: World, host: string, { enabled, full }: UserFilter): readonly ApiObject[] {
  const config = userConfigOf(world, host);
  const realms = realmsOf(world, host);
  return Object.entries(config.users)
    .filter(([, { isEnabled }]) => enabled === undefined || isEnabled === (enabled === '1'))
    .map(([userid, user]) => userRow({ config, realms }, userid, user, full === '1'));
}

/** Lists the groups (`/access/groups`). */
export function groupRows(world: World, host: string): readonly ApiObject[] {
  return Object.entries(userConfigOf(world, host).groups).map(([groupid, { users, comment }]) => ({
    groupid,
    ...(comment === '' ? {} : { comment }),
    users: [...users].sort().join(),
  }));
}

/** Lists the roles (`/access/roles`). */
export function roleRows(world: World, host: string): readonly ApiObject[] {
  const special = specialRoles(world.os[host]);
  return Object.entries(rolesOf(world, host)).map(([roleid, privs]) => ({
    roleid,
    privs: [...privs].sort().join(),
    special: Number(special[roleid] !== undefined),
  }));
}

/** Lists the ACL entries (`/access/acl`). */
export function permissionRows(world: World, host: string): readonly ApiObject[] {
  return userConfigOf(world, host).permissions.map(({ path, type, id, role, isInherited }) => ({
    path,
    roleid: role,
    type,
    ugid: id,
    propagate: Number(isInherited),
  }));
}

/** Returns one user's details (`/access/users/{userid}`). */
export function userOf(world: World, host: string, userid: string): ApiObject {
  const config = userConfigOf(world, host);
  const user = config.users[userid];
  if (!user) return fail(`no such user ('${userid}')`);
  const { isEnabled, expire, ...texts } = user;
  const groups = Object.keys(config.groups).filter((name) => config.groups[name]?.users.includes(userid));
  const tokens = Object.entries(config.tokens).flatMap(([id, token]) =>
    id.startsWith(`${userid}!`)
      ? [[id.slice(userid.length + 1), { expire: token.expire, privsep: Number(token.isSeparate) }]]
      : [],
  );
  return {
    enable: Number(isEnabled),
    expire,
    ...Object.fromEntries(Object.entries(texts).filter(([, value]) => value !== '')),
    groups: groups.sort(),
    ...(tokens.length > 0 ? { tokens: Object.fromEntries(tokens) } : {}),
  };
}

/** Returns one group's comment and members (`/access/groups/{groupid}`). */
export function groupOf(world: World, host: string, groupid: string): ApiObject {
  const group = userConfigOf(world, host).groups[groupid];
  if (!group) return fail(`group '${groupid}' does not exist`);
  return {
    ...(group.comment === '' ? {} : { comment: group.comment }),
    members: [...group.users].sort(),
  };
}

/** Returns one role's privileges (`/access/roles/{roleid}`). */
export function roleOf(world: World, host: string, roleid: string): ApiObject {
  const privileges = rolesOf(world, host)[roleid];
  if (!privileges) return fail(`role '${roleid}' does not exist`);
  return Object.fromEntries(privileges.map((privilege) => [privilege, 1]));
}
