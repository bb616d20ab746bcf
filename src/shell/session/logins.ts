/** The record of logins that `last` reads. */
import type { LoginRecord, ShellWorld } from '../types.ts';

const LOGINS_MAX = 500;

/** Whether the login is still active: no logout, and its host has not gone down since. */
function isOpen({ os }: ShellWorld, { host, bootCount, endedAtMs }: LoginRecord): boolean {
  return endedAtMs === undefined && os[host]?.bootCount === bootCount && os[host].boot !== 'off';
}

/** Records a login on the lowest free terminal number. `from` is the client's address, or empty at the console. */
export function recordLogin(world: ShellWorld, session: string, host: string, from = ''): void {
  const logins = world.shell.logins ?? [];
  const taken = logins.filter((login) => login.host === host && isOpen(world, login));
  let terminal = 0;
  while (taken.some((login) => login.terminal === terminal)) terminal++;
  const bootCount = world.os[host]?.bootCount ?? 0;
  const login = { session, host, bootCount, terminal, from, sinceMs: world.kernel.nowMs };
  world.shell.logins = [...logins, login].slice(-LOGINS_MAX);
}

/**
 * Records the end of all logins of a terminal session or, if `host` is given, only of its latest remote login there.
 */
export function recordLogout(world: ShellWorld, session: string, host?: string): void {
  const logins = world.shell.logins ?? [];
  const open = logins.filter((login) => login.session === session && isOpen(world, login));
  const ending =
    host === undefined ? open : open.filter((login) => login.host === host && login.from).slice(-1);
  world.shell.logins = logins.map((login) =>
    ending.includes(login) ? { ...login, endedAtMs: world.kernel.nowMs } : login,
  );
}
