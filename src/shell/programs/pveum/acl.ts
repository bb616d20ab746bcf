/** `pveum acl`: grants and revokes roles on paths. */

import { splitList } from '#simulator/settings/values.ts';
import { permissionRows } from '../../access/rows.ts';
import * as schemas from '../../access/schemas.ts';
import type { Permission, UserConfig } from '../../access/user-config.ts';
import type { CommandDeclaration, OptionDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail, PveParameterError } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { allRoles, changeUserConfig, declareListCommand, groupsOption, userArgument } from './common.ts';

const API_MODULE = 'PVE::API2::ACL';
const NAME = '[A-Za-z0-9._-]+';
/** Valid ACL paths. */
const PATHS = new RegExp(
  `^(?:/|/access(?:/(?:groups|realm)(?:/${NAME})?)?|/(?:nodes|pool|storage)(?:/${NAME})?|` +
    `/sdn(?:/zones(?:/${NAME}(?:/${NAME}(?:/[1-9]\\d{0,3})?)?)?)?|/vms(?:/[1-9]\\d{2,})?|` +
    `/mapping(?:/${NAME}(?:/${NAME})?)?)$`,
);

/** Normalises the slashes of an ACL path: `vms//100/` → `/vms/100`. */
function normalPath(typed: string): string {
  return `/${typed.split('/').filter(Boolean).join('/')}`;
}

function failParameters(problems: Readonly<Record<string, string>>): never {
  const lines = Object.entries(problems).map(([name, problem]) => `${name}: ${problem}`);
  throw new PveParameterError(['400 Parameter verification failed.', ...lines].join('\n'));
}

/**
 * The groups, users and tokens named in the options.
 * @throws PveError if one does not exist
 */
function subjectsOf(
  config: UserConfig,
  given: Parameters['text'],
): readonly Pick<Permission, 'type' | 'id'>[] {
  const who = (['group', 'user', 'token'] as const).flatMap((type) =>
    splitList(given[`${type}s`] ?? '').map((id) => ({ type, id })),
  );
  for (const { type, id } of who) {
    const known = { group: config.groups, user: config.users, token: config.tokens }[type];
    if (known[id]) continue;
    const [user = '', token = ''] = id.split('!');
    fail(type === 'token' ? `no such token '${token}' for user '${user}'` : `${type} '${id}' does not exist`);
  }
  return who;
}

function change(process: Process, given: Parameters['text'], isGrant: boolean): ProgramRun {
  const path = normalPath(given.path ?? '');
  const missing = "either 'users', 'groups' or 'tokens' is required.";
  if (given.users === undefined && given.groups === undefined && given.tokens === undefined)
    failParameters({ groups: missing, tokens: missing, users: missing });
  if (isGrant && !PATHS.test(path)) failParameters({ path: `invalid ACL path '${given.path}'` });
  return changeUserConfig(process, 'ACL update failed', (config) => {
    const roles = splitList(given.roles);
    const unknownRole = roles.find((role) => allRoles(process)[role] === undefined);
    if (unknownRole !== undefined) fail(`role '${unknownRole}' does not exist`);
    const wanted = subjectsOf(config, given).flatMap((who) => roles.map((role) => ({ ...who, path, role })));
    const isSame = (a: Omit<Permission, 'isInherited'>, b: Omit<Permission, 'isInherited'>) =>
      a.path === b.path && a.type === b.type && a.id === b.id && a.role === b.role;
    const others = config.permissions.filter((one) => !wanted.some((other) => isSame(one, other)));
    const isInherited = given.propagate !== '0';
    const added = isGrant ? wanted.map((one) => ({ ...one, isInherited })) : [];
    return { ...config, permissions: [...others, ...added] };
  });
}

const options: readonly OptionDeclaration[] = [
  { ...groupsOption, description: 'Groups whose permissions change, separated by commas.' },
  {
    name: 'propagate',
    type: 'boolean',
    description: 'Apply the roles to all paths below this one as well. This is on by default.',
  },
  {
    name: 'roles',
    type: 'string',
    isList: true,
    isRequired: true,
    candidates: (where) => Object.keys(allRoles(where)).sort(),
    description: 'Roles to grant or revoke, separated by commas, such as PVEVMAdmin.',
  },
  {
    name: 'tokens',
    type: 'string',
    isList: true,
    description: 'API tokens whose permissions change, separated by commas, such as eva@pve!backup.',
  },
  {
    name: 'users',
    type: 'string',
    isList: true,
    refuse: userArgument.refuse,
    candidates: userArgument.candidates,
    description: 'Users whose permissions change, separated by commas, such as eva@pve.',
  },
];

function command(verb: 'modify' | 'delete'): CommandDeclaration {
  return {
    words: ['acl', verb],
    implementedBy: API_MODULE,
    arguments: [
      {
        name: 'path',
        type: 'string',
        description: 'Path that the permissions apply to, such as /, /vms/100 or /storage/local.',
      },
    ],
    options,
    description:
      verb === 'modify'
        ? 'Grant roles on a path to users, groups or API tokens.'
        : 'Revoke roles on a path from users, groups or API tokens.',
    run: (process, { text: given }) =>
      catchPveError(process, () => change(process, given, verb === 'modify')),
  };
}

export const aclCommands: readonly CommandDeclaration[] = [
  command('modify'),
  command('delete'),
  declareListCommand(['acl', API_MODULE], schemas.permissions, permissionRows),
];
