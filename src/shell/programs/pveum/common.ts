/** Helpers shared by the `pveum` commands: access to user.cfg, name validation and argument declarations. */

import type { World } from '#simulator/cluster.ts';
import { commitFile } from '#simulator/pmxcfs/replicate.ts';
import { rolesOf, userConfigOf } from '../../access/rows.ts';
import { formatUserConfig, USER_CFG, type UserConfig } from '../../access/user-config.ts';
import type { ApiObject, ResponseSchema } from '../../api/schema.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { underClusterLock } from '../../pve-cli/cluster-lock.ts';
import {
  type CommandDeclaration,
  type OptionDeclaration,
  type Parameters,
  stringOption,
} from '../../pve-cli/declaration.ts';
import { catchPveError } from '../../pve-cli/errors.ts';
import { printResult } from '../../pve-cli/print-result.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, ProgramRun } from '../../types.ts';

type HostContext = Pick<Process, 'ctx' | 'host'>;

export function userConfig({ ctx, host }: HostContext): UserConfig {
  return userConfigOf(ctx.world, host);
}

export function allRoles({ ctx, host }: HostContext): Readonly<Record<string, readonly string[]>> {
  return rolesOf(ctx.world, host);
}

/**
 * Changes user.cfg while holding its lock.
 * @param what prefix for error messages
 */
export function* changeUserConfig(
  process: Process,
  what: string,
  change: (config: UserConfig) => UserConfig,
): ProgramRun {
  const { ctx, host } = process;
  yield* waitForDelivery(ctx, host);
  return underClusterLock(process, 'file-user_cfg', what, () => {
    const text = formatUserConfig(change(userConfig(process)));
    commitFile(ctx, host, USER_CFG, text, text);
  });
}

/** Returns a copy of `entries` without the key `name`. */
export function without<T>(entries: Readonly<Record<string, T>>, name: string): Readonly<Record<string, T>> {
  return Object.fromEntries(Object.entries(entries).filter(([other]) => other !== name));
}

const MAX_USER_LENGTH = 64;

function validateUserId(name: string): string | undefined {
  if (name.length < 3) return `invalid format - user name '${name}' is too short`;
  if (name.length > MAX_USER_LENGTH)
    return `invalid format - user name '${name}' is too long (${name.length} > ${MAX_USER_LENGTH})`;
  return /^[^\s:/]+@[A-Za-z][A-Za-z0-9._-]+$/.test(name)
    ? undefined
    : `invalid format - value '${name}' does not look like a valid user name`;
}

/** Returns a validator for group, role or pool names. */
export function nameValidator(kind: string): (name: string) => string | undefined {
  return (name) =>
    /^[A-Za-z0-9._-]+$/.test(name)
      ? undefined
      : `invalid format - ${kind} name '${name}' contains invalid characters`;
}

export const userArgument = {
  name: 'userid',
  type: 'string',
  refuse: validateUserId,
  candidates: (where: HostContext) => Object.keys(userConfig(where).users).sort(),
  description: 'User ID in the form NAME@REALM, such as eva@pve.',
} as const;

export const tokenArgument = {
  name: 'tokenid',
  type: 'string',
  refuse: (value: string) =>
    /^[A-Za-z][A-Za-z0-9._-]+$/.test(value) ? undefined : 'value does not match the regex pattern',
  description: 'Name of the API token.',
} as const;

export const groupsOption: OptionDeclaration = {
  name: 'groups',
  type: 'string',
  isList: true,
  refuse: nameValidator('group'),
  candidates: (where) => Object.keys(userConfig(where).groups).sort(),
  description: 'Groups that the user belongs to, separated by commas.',
};

export const commentOption = stringOption('comment', 'Free-text comment.');

/** What a `list` command lists, where its own word does not say enough. */
const LISTED: Readonly<Record<string, string>> = {
  acl: 'permissions in the access control list (ACL)',
  group: 'user groups and their members',
  pool: 'resource pools',
  realm: 'authentication realms, such as pam, pve or an LDAP directory',
  role: 'roles and their privileges',
};

/** Declares a `list` command that prints the rows of an API endpoint. */
export function declareListCommand(
  [what, owner]: readonly [string, string],
  returns: ResponseSchema,
  rows: (world: World, host: string, given: Parameters['text']) => readonly ApiObject[],
  options: readonly OptionDeclaration[] = [],
): CommandDeclaration {
  return {
    words: [what, 'list'],
    implementedBy: owner,
    arguments: [],
    options,
    hasFormatOptions: true,
    description: `List all ${LISTED[what] ?? `${what}s`}.`,
    run: (process, parameters) =>
      catchPveError(process, () =>
        syncProgram(() =>
          printResult(process, parameters, returns, rows(process.ctx.world, process.host, parameters.text)),
        ),
      ),
  };
}
