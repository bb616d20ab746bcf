/** `pveum user token`: manages API tokens. */

import { randomGuid } from '#simulator/hardware/disks.ts';
import { runningPmxcfs } from '#simulator/pmxcfs/cluster-status.ts';
import { entryAt } from '#simulator/pmxcfs/database.ts';
import { commitFile } from '#simulator/pmxcfs/replicate.ts';
import { allPrivilegesOf } from '../../access/permissions.ts';
import type { Token } from '../../access/user-config.ts';
import { flag, integer, optional, type Properties, text } from '../../api/schema.ts';
import type { CommandDeclaration, OptionDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { printResult } from '../../pve-cli/print-result.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, ProgramRun } from '../../types.ts';
import {
  allRoles,
  changeUserConfig,
  commentOption,
  tokenArgument,
  userArgument,
  userConfig,
  without,
} from './common.ts';
import { printPermissions } from './users.ts';

const API_MODULE = 'PVE::API2::User';
/** The file that stores the token secrets. */
const SECRETS = 'priv/token.cfg';

const TOKEN_PROPERTIES: Properties = {
  tokenid: text,
  comment: optional(text),
  expire: optional(integer),
  privsep: optional(flag),
};

/** Stores a token's secret, or deletes it if `secret` is undefined. */
function writeSecret({ ctx, host }: Process, id: string, secret: string | undefined): void {
  const before = entryAt(runningPmxcfs(ctx.world, host)?.pmxcfs.database, SECRETS)?.content ?? '';
  const others = before.split('\n').filter((line) => line !== '' && !line.startsWith(`${id} `));
  const lines = secret === undefined ? others : [...others, `${id} ${secret}`];
  const content = lines.map((line) => `${line}\n`).join('');
  commitFile(ctx, host, SECRETS, content, content);
}

function settingsOf({ expire, comment = '' }: Token) {
  return { expire, ...(comment === '' ? {} : { comment }) };
}

function* add(process: Process, parameters: Parameters): ProgramRun {
  const { userid = '', tokenid = '', privsep, expire = '0', comment = '' } = parameters.text;
  const id = `${userid}!${tokenid}`;
  const token = { isSeparate: privsep !== '0', expire: Number(expire), comment };
  const secret = randomGuid(process.ctx).toLowerCase();
  yield* changeUserConfig(process, 'generating token failed', (config) => {
    if (config.users[userid] === undefined) fail(`no such user ('${userid}')`);
    if (config.tokens[id]) fail('Token already exists.');
    writeSecret(process, id, secret);
    return { ...config, tokens: { ...config.tokens, [id]: token } };
  });
  const info = {
    ...(comment === '' ? {} : { comment }),
    ...(parameters.text.expire === undefined ? {} : { expire }),
    privsep: token.isSeparate ? '1' : '0',
  };
  const answer = { 'full-tokenid': id, info, value: secret };
  return printResult(process, parameters, { kind: 'object', properties: {} }, answer);
}

/** Changes a token. Unlike `add`, it prints only the token's settings. */
function* modify(process: Process, parameters: Parameters): ProgramRun {
  const { userid = '', tokenid = '', privsep, expire, comment } = parameters.text;
  const id = `${userid}!${tokenid}`;
  let token: Token | undefined;
  yield* changeUserConfig(process, 'updating token info failed', (config) => {
    const before = config.tokens[id] ?? fail(`no such token '${tokenid}' for user '${userid}'`);
    token = {
      isSeparate: privsep === undefined ? before.isSeparate : privsep === '1',
      expire: expire === undefined ? before.expire : Number(expire),
      comment: comment ?? before.comment,
    };
    return { ...config, tokens: { ...config.tokens, [id]: token } };
  });
  const info = token ? { ...settingsOf(token), privsep: Number(token.isSeparate) } : {};
  return printResult(process, parameters, { kind: 'object', properties: {} }, info);
}

function remove(process: Process, { userid = '', tokenid = '' }: Parameters['text']): ProgramRun {
  const id = `${userid}!${tokenid}`;
  return changeUserConfig(process, 'deleting token failed', (config) => {
    if (config.tokens[id] === undefined) fail(`no such token '${tokenid}' for user '${userid}'`);
    writeSecret(process, id, undefined);
    const permissions = config.permissions.filter((one) => one.id !== id);
    return { ...config, tokens: without(config.tokens, id), permissions };
  });
}

function list(process: Process, parameters: Parameters): number {
  const { userid = '' } = parameters.text;
  const { users, tokens } = userConfig(process);
  if (users[userid] === undefined) fail(`no such user ('${userid}')`);
  const rows = Object.entries(tokens)
    .filter(([id]) => id.startsWith(`${userid}!`))
    .map(([id, token]) => ({
      tokenid: id.slice(userid.length + 1),
      ...settingsOf(token),
      privsep: Number(token.isSeparate),
    }));
  return printResult(process, parameters, { kind: 'list', properties: TOKEN_PROPERTIES }, rows);
}

/**
 * Prints a token's privileges by path. A privilege-separated token has the intersection of its own and its user's
 * privileges.
 */
function showPermissions(process: Process, parameters: Parameters): number {
  const { userid = '', tokenid = '' } = parameters.text;
  const id = `${userid}!${tokenid}`;
  const config = userConfig(process);
  const token = config.tokens[id] ?? fail(`no such token '${tokenid}' for user '${userid}'`);
  const roles = allRoles(process);
  const ofUser = allPrivilegesOf(config, roles, userid);
  if (!token.isSeparate) return printPermissions(process, parameters, ofUser);
  const both = Object.entries(allPrivilegesOf(config, roles, id)).map(([path, own]) => {
    const shared = Object.entries(own).filter(([privilege]) => ofUser[path]?.[privilege] !== undefined);
    return [path, Object.fromEntries(shared)] as const;
  });
  const found = both.filter(([, own]) => Object.keys(own).length > 0);
  return printPermissions(process, parameters, Object.fromEntries(found));
}

const settings: readonly OptionDeclaration[] = [
  commentOption,
  {
    name: 'expire',
    type: 'integer',
    minimum: 0,
    description: 'Expiry time of the token, in seconds since 1970; 0 means never.',
  },
  {
    name: 'privsep',
    type: 'boolean',
    description:
      'With 1 (the default), you must grant permissions to the token separately. With 0, it has the same permissions as its user.',
  },
];

function command(
  verb: string,
  description: string,
  run: (process: Process, parameters: Parameters) => ProgramRun,
  options: readonly OptionDeclaration[] = [],
): CommandDeclaration {
  return {
    words: ['user', 'token', verb],
    implementedBy: verb === 'permissions' ? 'PVE::CLI::pveum' : API_MODULE,
    arguments: verb === 'list' ? [userArgument] : [userArgument, tokenArgument],
    options,
    hasFormatOptions: true,
    description,
    run: (process, parameters) => catchPveError(process, () => run(process, parameters)),
  };
}

const deleteCommand = command('delete', 'Delete an API token.', (process, { text: given }) =>
  remove(process, given),
);

export const tokenCommands: readonly CommandDeclaration[] = [
  command('add', 'Create an API token for a user. Its secret is shown only once.', add, settings),
  command('modify', 'Change the settings of an API token.', modify, settings),
  deleteCommand,
  { ...deleteCommand, words: ['user', 'token', 'remove'], aliasOf: deleteCommand.words },
  command('list', 'List the API tokens of a user.', (process, parameters) =>
    syncProgram(() => list(process, parameters)),
  ),
  command(
    'permissions',
    'Show the effective privileges of an API token on each path.',
    (process, parameters) => syncProgram(() => showPermissions(process, parameters)),
  ),
];
