/** Parses and formats `/etc/pve/user.cfg`: users, tokens, groups, pools, roles and ACLs. */
import { decodeText, encodeText } from '#simulator/os/files/encoded-text.ts';
import { splitList } from '#simulator/settings/values.ts';

/** Path relative to `/etc/pve`. */
export const USER_CFG = 'user.cfg';

export interface User {
  readonly isEnabled: boolean;
  /** The account's expiry as a Unix timestamp in seconds; 0 means never. */
  readonly expire: number;
  readonly firstname: string;
  readonly lastname: string;
  readonly email: string;
  readonly comment: string;
  readonly keys: string;
}

export interface Token {
  readonly expire: number;
  /** Privilege separation: the token has only the permissions granted to it explicitly. */
  readonly isSeparate: boolean;
  readonly comment: string;
}

export interface Group {
  readonly users: readonly string[];
  readonly comment: string;
}

export interface Pool {
  readonly comment: string;
  readonly vmids: readonly string[];
  readonly storages: readonly string[];
}

/** An ACL entry: one role for a user, group or token at a path. */
export interface Permission {
  readonly path: string;
  readonly type: 'user' | 'group' | 'token';
  /** The user, group or token id, e.g. `eva@pve`, `admins` or `eva@pve!backup`. */
  readonly id: string;
  readonly role: string;
  /** Whether the role propagates to paths below. */
  readonly isInherited: boolean;
}

type Named<T> = Readonly<Record<string, T>>;

export interface UserConfig {
  readonly users: Named<User>;
  /** API tokens keyed by `USER!TOKEN`. */
  readonly tokens: Named<Token>;
  readonly groups: Named<Group>;
  readonly pools: Named<Pool>;
  /** Custom roles. */
  readonly roles: Named<readonly string[]>;
  readonly permissions: readonly Permission[];
}

/** Default values for a user. */
export const NEW_USER: User = {
  isEnabled: true,
  expire: 0,
  firstname: '',
  lastname: '',
  email: '',
  comment: '',
  keys: '',
};

/** This file knows no words for booleans: anything but `0` and nothing is true, even `no`. */
function isSet(field = ''): boolean {
  return field !== '' && field !== '0';
}

function typeOf(id: string): Permission['type'] {
  if (id.startsWith('@')) return 'group';
  return id.includes('!') ? 'token' : 'user';
}

function permissionsOf([propagate, path = '', ids, roles]: readonly string[]): readonly Permission[] {
  return splitList(ids).flatMap((id) =>
    splitList(roles).map((role) => ({
      path,
      type: typeOf(id),
      id: id.replace(/^@/, ''),
      role,
      isInherited: isSet(propagate),
    })),
  );
}

/** Parses the lines of one kind into a record keyed by name. */
function parseEntries<T>(
  lines: readonly (readonly string[])[],
  kind: string,
  read: (data: readonly string[]) => T,
) {
  const own = lines.filter(([first]) => first === kind);
  return Object.fromEntries(own.map(([, name = '', ...data]) => [name, read(data)]));
}

/** Parses the file. root@pam always exists. */
export function readUserConfig(text: string): UserConfig {
  const lines = text.split('\n').map((line) =>
    line
      .trim()
      .split(':')
      .map((part) => part.trim()),
  );
  return {
    users: {
      'root@pam': NEW_USER,
      ...parseEntries(
        lines,
        'user',
        ([enable, expire, first = '', last = '', email = '', comment = '', keys = '']) => ({
          isEnabled: isSet(enable),
          expire: Number(expire) || 0,
          firstname: decodeText(first),
          lastname: decodeText(last),
          email,
          comment: decodeText(comment),
          keys,
        }),
      ),
    },
    tokens: parseEntries(lines, 'token', ([expire, separate, comment = '']) => ({
      expire: Number(expire) || 0,
      isSeparate: isSet(separate),
      comment: decodeText(comment),
    })),
    groups: parseEntries(lines, 'group', ([users, comment = '']) => ({
      users: splitList(users),
      comment: decodeText(comment),
    })),
    pools: parseEntries(lines, 'pool', ([comment = '', vmids, storages]) => ({
      comment: decodeText(comment),
      vmids: splitList(vmids),
      storages: splitList(storages),
    })),
    roles: parseEntries(lines, 'role', ([privileges]) => splitList(privileges)),
    permissions: lines.filter(([kind]) => kind === 'acl').flatMap(([, ...data]) => permissionsOf(data)),
  };
}

function sortedLines<T>(entries: Named<T>, write: (name: string, value: T) => string): string {
  return Object.keys(entries)
    .sort()
    .flatMap((name) => {
      const value = entries[name];
      return value === undefined ? [] : [write(name, value)];
    })
    .join('');
}

const list = (names: Iterable<string>) => [...names].sort().join(',');

/** The ACL lines of one path. Members with the same roles share a line. */
function pathLines(path: string, own: readonly Permission[]): string {
  return [false, true]
    .map((isInherited) => {
      const members = Map.groupBy(
        own.filter((one) => one.isInherited === isInherited),
        ({ type, id }) => (type === 'group' ? `@${id}` : id),
      );
      const byRoles = Map.groupBy(members, ([, roles]) => list(roles.map(({ role }) => role)));
      return [...byRoles]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(
          ([roles, who]) => `acl:${Number(isInherited)}:${path}:${list(who.map(([id]) => id))}:${roles}:\n`,
        )
        .join('');
    })
    .join('');
}

/** Serialises the configuration in the same format as the Proxmox VE tools. */
export function formatUserConfig({ users, tokens, groups, pools, roles, permissions }: UserConfig): string {
  const tokensOf = (user: string) => Object.entries(tokens).filter(([id]) => id.startsWith(`${user}!`));
  const tokenLine = (id: string, { expire, isSeparate, comment }: Token) =>
    `token:${id}:${expire}:${Number(isSeparate)}:${encodeText(comment)}:\n`;
  const userLine = (id: string, user: User) => {
    const names = [user.firstname, user.lastname].map(encodeText).join(':');
    const about = `${names}:${user.email}:${encodeText(user.comment)}:${user.keys}`;
    const own = sortedLines(Object.fromEntries(tokensOf(id)), tokenLine);
    return `user:${id}:${Number(user.isEnabled)}:${user.expire}:${about}:\n${own}`;
  };
  const paths = Map.groupBy(
    permissions.filter(({ id }) => id !== 'root@pam'),
    ({ path }) => path,
  );
  return [
    sortedLines(users, userLine),
    sortedLines(groups, (id, group) => `group:${id}:${list(group.users)}:${encodeText(group.comment)}:\n`),
    sortedLines(
      pools,
      (id, pool) => `pool:${id}:${encodeText(pool.comment)}:${list(pool.vmids)}:${list(pool.storages)}:\n`,
    ),
    sortedLines(roles, (id, privileges) => `role:${id}:${list(privileges)}:\n`),
    sortedLines(Object.fromEntries(paths), pathLines),
  ].join('\n');
}
