/** The SSH server's log lines for failed logins. */

import type { LoginRefusal, SshClient } from '../events.ts';
import { type LogTable, PRIORITY } from '../log-line.ts';
import { isVersionAtLeast } from '../version-order.ts';

function refusalText({ user, address, port }: SshClient, refusal: LoginRefusal): string {
  const peer = `${address} port ${port}`;
  const notAllowed = `User ${user} from ${address} not allowed because`;
  switch (refusal.rule) {
    case 'unknown-user':
      return `Invalid user ${user} from ${peer}`;
    case 'root-not-permitted':
      return `ROOT LOGIN REFUSED FROM ${peer}`;
    case 'not-allowed':
      return `${notAllowed} ${refusal.list === 'Users' ? 'not' : "none of user's groups are"} listed in Allow${refusal.list}`;
    case 'denied':
      return `${notAllowed} ${refusal.list === 'Users' ? '' : 'a group is '}listed in Deny${refusal.list}`;
    case 'bad-modes':
      return `Authentication refused: bad ownership or modes for ${refusal.isDirectory ? 'directory' : 'file'} ${refusal.path}`;
    case 'wrong-password':
      return `Failed password for ${refusal.isInvalidUser ? 'invalid user ' : ''}${user} from ${peer} ssh2`;
    case 'closed':
      return `Connection closed by ${refusal.as ? `${refusal.as} user ${user} ` : ''}${peer} [preauth]`;
  }
}

export const sshdLog: LogTable = {
  'os.login-refused': ({ host = '', data: { client, refusals } }, world) => {
    // OpenSSH 9.8 moved the handling of connections into a program of its own.
    const isSplit = isVersionAtLeast(world.os[host]?.packages['openssh-server'] ?? '', '1:9.8');
    return refusals.map((refusal) => ({
      identifier: isSplit ? 'sshd-session' : 'sshd',
      pid: client.pid,
      unit: 'ssh',
      priority: PRIORITY.info,
      text: refusalText(client, refusal),
    }));
  },
};
