/** `qm guest passwd`: the agent sets the password of a user in a VM. */
import { shadowLine } from '#simulator/os/shadow.ts';
import { readFile, writeFile } from '../../files.ts';
import type { Parameters } from '../../pve-cli/declaration.ts';
import { fail, failParameter } from '../../pve-cli/errors.ts';
import { askNewPassword } from '../../pve-cli/new-password.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requireAgent, requireLinux } from './agent-link.ts';

const MIN_PASSWORD_LENGTH = 5;

function withLine(text: string, user: string, line: string): string {
  const others = text.split('\n').filter((other) => other !== '' && !other.startsWith(`${user}:`));
  return `${[line.trimEnd(), ...others].join('\n')}\n`;
}

/**
 * Prompts for a new password and writes it to the VM's `/etc/shadow`.
 * @throws PveError if the password is too short, the agent is unavailable or the user does not exist
 */
export function* setPassword(process: Process, { text }: Parameters): ProgramRun {
  const { vmid = '', username = '' } = text;
  const password = yield* askNewPassword(process);
  if (password.length < MIN_PASSWORD_LENGTH)
    failParameter('password', `value must be at least ${MIN_PASSWORD_LENGTH} characters long`);
  const link = requireAgent(process, vmid);
  requireLinux(process, link, `qm guest passwd ${vmid}`);
  const { ctx, host } = process;
  const place = { ctx, host, container: link.view, cwd: '/' };
  const [users, shadow] = [readFile(place, '/etc/passwd'), readFile(place, '/etc/shadow')];
  if (!users.ok || !shadow.ok || !users.value.split('\n').some((line) => line.startsWith(`${username}:`))) {
    return fail('Agent error: child process has failed to set user password');
  }
  const { startEpochMs, nowMs } = ctx.world.kernel;
  const line = shadowLine(username, password, startEpochMs + nowMs);
  writeFile(place, '/etc/shadow', withLine(shadow.value, username, line));
  return 0;
}
