/** `pveum ticket` and `pveum user tfa`: login tickets and two-factor authentication. */

import { charactersFrom } from '#simulator/os/stable-ids.ts';
import { verifyPassword } from '../../access/passwords.ts';
import { type CommandDeclaration, type OptionDeclaration, stringOption } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { ignoredOption } from '../../pve-cli/unsimulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { userArgument, userConfig } from './common.ts';

const SIGNATURE = { characters: 342, ending: '==' } as const;
const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
/** Delay after a failed login. */
const FAILED_LOGIN_DELAY_MS = 3000;

/** Builds a realistic-looking ticket that grants no access. */
function ticketOf({ ctx }: Process, userid: string): string {
  const { startEpochMs, nowMs } = ctx.world.kernel;
  const time = Math.floor((startEpochMs + nowMs) / 1000)
    .toString(16)
    .toUpperCase();
  const plain = `PVE:${userid}:${time}`;
  return `${plain}::${charactersFrom(plain, SIGNATURE.characters, BASE64)}${SIGNATURE.ending}`;
}

function* logIn(process: Process, username: string, realm: string | undefined): ProgramRun {
  const userid = username.includes('@') ? username : `${username}@${realm ?? 'pam'}`;
  const password = (yield* process.ask('Enter password: ', true)) ?? '';
  const user = userConfig(process).users[userid];
  const { ctx, host } = process;
  const { startEpochMs, nowMs } = ctx.world.kernel;
  const isExpired = user !== undefined && user.expire > 0 && user.expire * 1000 < startEpochMs + nowMs;
  if (!user?.isEnabled || isExpired || !verifyPassword(ctx.world, host, userid, password)) {
    yield { for: 'time', ms: FAILED_LOGIN_DELAY_MS };
    return fail('authentication failure');
  }
  process.out(`${ticketOf(process, userid)}\n`);
  return 0;
}

/**
 * Declares a `user tfa` command that does nothing. Second factors are set up in the web interface, so no simulated
 * user has one.
 */
function tfa(
  verb: string,
  implementedBy: string,
  description: string,
  options: readonly OptionDeclaration[] = [],
): CommandDeclaration {
  return {
    words: ['user', 'tfa', verb],
    implementedBy,
    arguments: [{ ...userArgument, isOptional: verb === 'list' }],
    options,
    description,
    run: () => syncProgram(() => 0),
  };
}

export const sessionCommands: readonly CommandDeclaration[] = [
  {
    words: ['ticket'],
    implementedBy: 'PVE::API2::AccessControl',
    arguments: [
      {
        name: 'username',
        type: 'string',
        maxLength: 64,
        description: 'User to log in as, such as root@pam.',
      },
    ],
    options: [
      {
        name: 'new-format',
        type: 'boolean',
        description: 'Obsolete option for the format of the ticket. It has no effect.',
      },
      stringOption('otp', 'One-time password for two-factor authentication.'),
      {
        ...ignoredOption('path', 'Check that the user has the privileges in --privs on this path.', 'string'),
        requires: 'privs',
      },
      { ...ignoredOption('privs', 'Privileges to check on the path in --path.', 'string'), requires: 'path' },
      stringOption('realm', 'Realm of the user, if the user name does not end in @REALM.'),
      stringOption('tfa-challenge', 'Signed two-factor challenge that this login responds to.'),
    ],
    description: 'Log in as a user and print the authentication ticket.',
    run: (process, { text: { username = '', realm } }) =>
      catchPveError(process, () => logIn(process, username, realm)),
  },
  tfa(
    'unlock',
    'PVE::API2::User',
    "Unlock a user's two-factor authentication after too many failed attempts.",
  ),
  tfa('delete', 'PVE::CLI::pveum', "Delete a user's two-factor authentication entries.", [
    stringOption(
      'id',
      "Delete only the entry with this ID. By default, all of the user's entries are deleted.",
    ),
  ]),
  tfa('list', 'PVE::CLI::pveum', 'List the two-factor authentication entries of one user or of all users.'),
];
