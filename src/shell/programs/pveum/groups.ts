/** `pveum group`, `pveum role` and `pveum realm`. */

import { splitList } from '#simulator/settings/values.ts';
import { realmRows } from '../../access/realms.ts';
import { allPrivileges, specialRoles } from '../../access/roles.ts';
import { groupRows, roleRows } from '../../access/rows.ts';
import * as schemas from '../../access/schemas.ts';
import type { CommandDeclaration, OptionDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail, failParameter } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun } from '../../types.ts';
import {
  allRoles,
  changeUserConfig,
  commentOption,
  declareListCommand,
  nameValidator,
  userConfig,
  without,
} from './common.ts';

type Text = Parameters['text'];

interface Kind {
  readonly word: 'group' | 'role';
  readonly owner: string;
  readonly names: (where: Pick<Process, 'ctx' | 'host'>) => readonly string[];
}

const GROUP: Kind = {
  word: 'group',
  owner: 'PVE::API2::Group',
  names: (where) => Object.keys(userConfig(where).groups),
};
const ROLE: Kind = { word: 'role', owner: 'PVE::API2::Role', names: (where) => Object.keys(allRoles(where)) };

function addGroup(process: Process, { groupid = '', comment = '' }: Text): ProgramRun {
  return changeUserConfig(process, 'create group failed', (config) => {
    if (config.groups[groupid]) fail(`group '${groupid}' already exists`);
    return { ...config, groups: { ...config.groups, [groupid]: { users: [], comment } } };
  });
}

function modifyGroup(process: Process, { groupid = '', comment }: Text): ProgramRun {
  return changeUserConfig(process, 'update group failed', (config) => {
    const before = config.groups[groupid] ?? fail(`group '${groupid}' does not exist`);
    const group = { ...before, comment: comment ?? before.comment };
    return { ...config, groups: { ...config.groups, [groupid]: group } };
  });
}

function deleteGroup(process: Process, { groupid = '' }: Text): ProgramRun {
  return changeUserConfig(process, 'delete group failed', (config) => {
    if (config.groups[groupid] === undefined) fail(`group '${groupid}' does not exist`);
    const permissions = config.permissions.filter(({ type, id }) => type !== 'group' || id !== groupid);
    return { ...config, groups: without(config.groups, groupid), permissions };
  });
}

/** Throws a `PveError` if the role is built in. `what` is the verb for the message, such as `deleted`. */
function requireCustomRole({ ctx, host }: Process, role: string, what: string): void {
  if (specialRoles(ctx.world.os[host])[role]) fail(`auto-generated role '${role}' cannot be ${what}`);
}

function addRole(process: Process, { roleid = '', privs = '' }: Text): ProgramRun {
  if (/^PVE/i.test(roleid))
    failParameter('roleid', "cannot use role ID starting with the (case-insensitive) 'PVE' namespace");
  return changeUserConfig(process, 'create role failed', (config) => {
    if (allRoles(process)[roleid]) fail(`role '${roleid}' already exists`);
    return { ...config, roles: { ...config.roles, [roleid]: splitList(privs) } };
  });
}

function modifyRole(process: Process, { roleid = '', privs = '', append }: Text): ProgramRun {
  requireCustomRole(process, roleid, 'modified');
  return changeUserConfig(process, 'update role failed', (config) => {
    const before = config.roles[roleid] ?? fail(`role '${roleid}' does not exist`);
    const privileges = new Set([...(append === '1' ? before : []), ...splitList(privs)]);
    return { ...config, roles: { ...config.roles, [roleid]: [...privileges] } };
  });
}

function deleteRole(process: Process, { roleid = '' }: Text): ProgramRun {
  requireCustomRole(process, roleid, 'deleted');
  return changeUserConfig(process, 'delete role failed', (config) => {
    if (config.roles[roleid] === undefined) fail(`role '${roleid}' does not exist`);
    // Drop the role's permissions, which would be ignored when the file is read anyway.
    const permissions = config.permissions.filter(({ role }) => role !== roleid);
    return { ...config, roles: without(config.roles, roleid), permissions };
  });
}

function command(
  kind: Kind,
  verb: 'add' | 'modify' | 'delete',
  run: (process: Process, given: Text) => ProgramRun,
  options: readonly OptionDeclaration[],
): CommandDeclaration {
  const { word, owner, names } = kind;
  const argument = {
    name: `${word}id`,
    type: 'string',
    refuse: nameValidator(word),
    candidates: verb === 'add' ? () => [] : names,
    description: `Name of the ${word}.`,
  } as const;
  const verbs = { add: 'Create', modify: 'Change', delete: 'Delete' } as const;
  return {
    words: [word, verb],
    implementedBy: owner,
    arguments: [argument],
    options,
    description: `${verbs[verb]} a ${word === 'group' ? 'user group' : 'custom role, which is a named set of privileges'}.`,
    run: (process, { text: given }) => catchPveError(process, () => run(process, given)),
  };
}

const privileges: OptionDeclaration = {
  name: 'privs',
  type: 'string',
  isList: true,
  candidates: ({ ctx, host }) => allPrivileges(ctx.world.os[host]),
  description: 'Privileges of the role, separated by commas, such as VM.Audit,VM.PowerMgmt.',
};

/** Wraps a command so that it fails on privileges unknown in this release. */
function withKnownPrivileges(run: (process: Process, given: Text) => ProgramRun) {
  return (process: Process, given: Text): ProgramRun => {
    const known = allPrivileges(process.ctx.world.os[process.host]);
    const unknownPrivilege = splitList(given.privs).find((name) => !known.includes(name));
    if (unknownPrivilege !== undefined)
      failParameter('privs', `invalid format - invalid privilege '${unknownPrivilege}'`);
    return run(process, given);
  };
}

export const groupCommands: readonly CommandDeclaration[] = [
  command(GROUP, 'add', addGroup, [commentOption]),
  command(GROUP, 'modify', modifyGroup, [commentOption]),
  command(GROUP, 'delete', deleteGroup, []),
  declareListCommand(['group', GROUP.owner], schemas.groups, groupRows),
  command(ROLE, 'add', withKnownPrivileges(addRole), [privileges]),
  command(ROLE, 'modify', withKnownPrivileges(modifyRole), [
    {
      name: 'append',
      requires: 'privs',
      type: 'boolean',
      description: 'Add the given privileges to the role instead of replacing its current ones.',
    },
    privileges,
  ]),
  command(ROLE, 'delete', deleteRole, []),
  declareListCommand(['role', ROLE.owner], schemas.roles, roleRows),
  declareListCommand(['realm', 'PVE::API2::Domains'], schemas.realms, realmRows),
];
