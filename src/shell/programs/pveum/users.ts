/** `pveum user` and `pveum passwd`. */

import { splitList } from '#simulator/settings/values.ts';
import { removePassword, setPassword } from '../../access/passwords.ts';
import { allPrivilegesOf, privilegesAt } from '../../access/permissions.ts';
import { userRows } from '../../access/rows.ts';
import * as schemas from '../../access/schemas.ts';
import { NEW_USER, type User, type UserConfig } from '../../access/user-config.ts';
import { type Properties, text, titled } from '../../api/schema.ts';
import {
  type CommandDeclaration,
  type OptionDeclaration,
  type Parameters,
  stringOption,
} from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { askNewPassword } from '../../pve-cli/new-password.ts';
import { printResult } from '../../pve-cli/print-result.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, ProgramRun } from '../../types.ts';
import {
  allRoles,
  changeUserConfig,
  commentOption,
  declareListCommand,
  groupsOption,
  userArgument,
  userConfig,
  without,
} from './common.ts';

const API_MODULE = 'PVE::API2::User';
const ACCESS = 'PVE::API2::AccessControl';
/** Minimum password length in characters. */
const MIN_PASSWORD_LENGTH = 8;

/** Applies the command-line options to a user's settings. */
function changedUser(before: User, { enable, expire, ...given }: Parameters['text']): User {
  const names = ['firstname', 'lastname', 'email', 'comment', 'keys'] as const;
  const texts = names.flatMap((name) => (given[name] === undefined ? [] : [[name, given[name]]]));
  return {
    ...before,
    ...Object.fromEntries(texts),
    isEnabled: enable === undefined ? before.isEnabled : enable === '1',
    expire: expire === undefined ? before.expire : Number(expire),
  };
}

/**
 * Adds a user to groups and, with `isExact`, removes the user from all others.
 * @throws PveError if a group does not exist
 */
function inGroups(config: UserConfig, user: string, names: readonly string[], isExact: boolean): UserConfig {
  const missing = names.find((name) => config.groups[name] === undefined);
  if (missing !== undefined) fail(`no such group '${missing}'`);
  const groups = Object.entries(config.groups).map(([name, group]) => {
    const others = group.users.filter((other) => other !== user);
    const isIn = names.includes(name) || (!isExact && others.length < group.users.length);
    return [name, { ...group, users: isIn ? [...others, user] : others }];
  });
  return { ...config, groups: Object.fromEntries(groups) };
}

function add(
  process: Process,
  { userid = '', groups = '', password, ...given }: Parameters['text'],
): ProgramRun {
  return changeUserConfig(process, 'create user failed', (config) => {
    if (config.users[userid]) fail(`user '${userid}' already exists`);
    const { ctx, host } = process;
    const problem = password === undefined ? undefined : setPassword(ctx, host, userid, password);
    if (problem !== undefined) fail(problem);
    const users = { ...config.users, [userid]: changedUser(NEW_USER, given) };
    return inGroups({ ...config, users }, userid, splitList(groups), false);
  });
}

function modify(process: Process, { userid = '', groups, append, ...given }: Parameters['text']): ProgramRun {
  return changeUserConfig(process, 'update user failed', (config) => {
    const before = config.users[userid] ?? fail(`no such user ('${userid}')`);
    const users = { ...config.users, [userid]: changedUser(before, given) };
    const next = { ...config, users };
    return groups === undefined ? next : inGroups(next, userid, splitList(groups), append !== '1');
  });
}

function remove(process: Process, userid: string): ProgramRun {
  return changeUserConfig(process, 'delete user failed', (config) => {
    removePassword(process.ctx, process.host, userid);
    const isOwn = (id: string) => id === userid || id.startsWith(`${userid}!`);
    const tokens = Object.entries(config.tokens).filter(([id]) => !isOwn(id));
    return {
      ...inGroups(config, userid, [], true),
      users: without(config.users, userid),
      tokens: Object.fromEntries(tokens),
      permissions: config.permissions.filter(({ type, id }) => type === 'group' || !isOwn(id)),
    };
  });
}

const PERMISSION_PROPERTIES: Properties = {
  path: titled('ACL path', text),
  permissions: titled('Permissions', text),
};

type Privileges = Readonly<Record<string, Readonly<Record<string, boolean>>>>;

/** Prints privileges by path, one per line. */
export function printPermissions(process: Process, parameters: Parameters, found: Privileges): number {
  const { 'output-format': format = 'text', quiet } = parameters.text;
  if (format !== 'text') {
    const data = Object.entries(found).map(([path, own]) => [
      path,
      Object.fromEntries(
        Object.entries(own).map(([privilege, isInherited]) => [privilege, Number(isInherited)]),
      ),
    ]);
    return printResult(process, parameters, { kind: 'value' }, Object.fromEntries(data));
  }
  const lines = (own: Readonly<Record<string, boolean>>) =>
    Object.keys(own)
      .sort()
      .map((privilege) => `${privilege}${own[privilege] ? ' (*)' : ''}`)
      .join('\n');
  const rows = Object.entries(found).map(([path, own]) => ({ path, permissions: lines(own) }));
  printResult(process, parameters, { kind: 'list', properties: PERMISSION_PROPERTIES }, rows);
  if (quiet !== '1') process.out("Permissions marked with '(*)' have the 'propagate' flag set.\n");
  return 0;
}

function showPermissions(process: Process, parameters: Parameters): number {
  const { userid = 'root@pam', path } = parameters.text;
  const config = userConfig(process);
  if (config.users[userid] === undefined) fail(`user '${userid}' does not exist`);
  const roles = allRoles(process);
  const found =
    path === undefined
      ? allPrivilegesOf(config, roles, userid)
      : { [path]: privilegesAt(config, roles, userid, path) };
  return printPermissions(process, parameters, found);
}

/** Prompts for the new password twice, then sets it. */
function* changePassword(process: Process, userid: string): ProgramRun {
  const first = yield* askNewPassword(process);
  if (userConfig(process).users[userid] === undefined) fail(`no such user ('${userid}')`);
  if (first.length < MIN_PASSWORD_LENGTH)
    fail(`password: value must be at least ${MIN_PASSWORD_LENGTH} characters long`);
  const problem = setPassword(process.ctx, process.host, userid, first);
  return problem === undefined ? 0 : fail(problem);
}

const settings: readonly OptionDeclaration[] = [
  commentOption,
  stringOption('email', 'Email address of the user.'),
  {
    name: 'enable',
    type: 'boolean',
    description: "Enable (1, the default) or disable (0) the user's account.",
  },
  {
    name: 'expire',
    type: 'integer',
    minimum: 0,
    description: 'Expiry time of the account, in seconds since 1970; 0 means never.',
  },
  stringOption('firstname', 'First name of the user.'),
  groupsOption,
  {
    ...stringOption('keys', 'Keys for two-factor authentication with a YubiKey.'),
    pattern: /^[\da-z!=]{0,4096}$/i,
  },
  stringOption('lastname', 'Last name of the user.'),
];

function command(
  verb: string,
  about: Pick<CommandDeclaration, 'options' | 'description'>,
  run: (process: Process, text: Parameters['text']) => ProgramRun,
): CommandDeclaration {
  return {
    ...about,
    words: ['user', verb],
    implementedBy: API_MODULE,
    arguments: [userArgument],
    run: (process, parameters) => catchPveError(process, () => run(process, parameters.text)),
  };
}

const password: OptionDeclaration = {
  name: 'password',
  type: 'string',
  maxLength: 64,
  refuse: (value) =>
    value.length < MIN_PASSWORD_LENGTH
      ? `value must be at least ${MIN_PASSWORD_LENGTH} characters long`
      : undefined,
  description: 'Initial password of the user.',
};

function validateUserOrToken(id: string): string | undefined {
  const [user = '', token] = id.split('!');
  if (userArgument.refuse(user) !== undefined) return 'value does not match the regex pattern';
  return token === undefined ? undefined : 'a token instead of a user: not simulated yet';
}

export const userCommands: readonly CommandDeclaration[] = [
  command('add', { options: [...settings, password], description: 'Create a user.' }, add),
  command(
    'modify',
    {
      options: [
        ...settings,
        {
          name: 'append',
          requires: 'groups',
          type: 'boolean',
          description: 'Add the user to the given groups and keep the existing group memberships.',
        },
      ],
      description: 'Change the settings of a user.',
    },
    modify,
  ),
  command(
    'delete',
    { options: [], description: 'Delete a user and the permissions granted to that user.' },
    (process, { userid = '' }) => remove(process, userid),
  ),
  declareListCommand(['user', API_MODULE], schemas.users, userRows, schemas.userListOptions),
  {
    words: ['user', 'permissions'],
    implementedBy: ACCESS,
    arguments: [{ ...userArgument, isOptional: true, refuse: validateUserOrToken }],
    options: [stringOption('path', 'Show only the privileges on this path.')],
    hasFormatOptions: true,
    description: 'Show the effective privileges of a user on each path.',
    run: (process, parameters) =>
      catchPveError(process, () => syncProgram(() => showPermissions(process, parameters))),
  },
  {
    words: ['passwd'],
    implementedBy: ACCESS,
    arguments: [userArgument],
    options: [],
    description: 'Change the password of a user.',
    run: (process, { text: { userid = '' } }) =>
      catchPveError(process, () => changePassword(process, userid)),
  },
];
