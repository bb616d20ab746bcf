/** The prompt of root's bash. */
import { hostnameOf } from '../container.ts';
import type { SessionState, ShellContext, ShellEnvironment } from '../types.ts';

/** The working directory, with root's home abbreviated to `~`. */
function shortDirectory(environment: ShellEnvironment): string {
  const { cwd } = environment;
  const home = environment.env.HOME ?? '/root';
  return cwd === home || cwd.startsWith(`${home}/`) ? `~${cwd.slice(home.length)}` : cwd;
}

/** Returns the session's prompt, such as `root@PMX1:~# `, or `> ` while a command is incomplete. */
export function promptOf(ctx: ShellContext, session: SessionState): string {
  if (session.pendingInput !== '') return '> ';
  return `root@${hostnameOf(ctx, session)}:${shortDirectory(session)}# `;
}
