/** The boots and logins of a host, as `last` lists them. */
import { kernelReleaseOf } from '#simulator/os/release.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';
import type { LoginRecord, ShellWorld } from '../../types.ts';

export interface Boot {
  readonly count: number;
  readonly sinceMs: number;
  /** The time at which the boot reached multi-user.target. */
  upAtMs?: number;
  /** Time of the clean shutdown. Absent after a crash, fencing or a power loss. */
  downAtMs?: number;
}

export interface LastEntry {
  readonly user: string;
  readonly terminal: string;
  readonly from: string;
  readonly sinceMs: number;
  readonly untilMs?: number;
  /** The status that is printed in place of the entry's end time. */
  readonly state?: 'crash' | 'down' | 'still running' | 'still logged in';
}

/** Boots that got as far as starting a service, oldest first. */
export function bootsOf(world: ShellWorld, host: string): Boot[] {
  const boots: Boot[] = [];
  let boot: Boot | undefined;
  for (const event of world.events) {
    if (event.host !== host) continue;
    if (isEventOfType(event, 'os.boot-started')) boot = { count: event.data.bootCount, sinceMs: event.atMs };
    else if (!boot) continue;
    else if (event.type === 'os.unit-started' && boots.at(-1) !== boot) boots.push(boot);
    else if (event.type === 'os.booted') boot.upAtMs = event.atMs;
    else if (isEventOfType(event, 'hardware.power-off') && event.data.reason === 'shutdown')
      boot.downAtMs = event.atMs;
  }
  return boots;
}

function loginEntry(login: LoginRecord, boot: Boot, next: Boot | undefined, isWtmpdb: boolean): LastEntry {
  const entry = { user: 'root', terminal: `pts/${login.terminal}`, from: login.from, sinceMs: login.sinceMs };
  if (login.endedAtMs !== undefined) return { ...entry, untilMs: login.endedAtMs };
  if (!next) return { ...entry, state: 'still logged in' };
  if (isWtmpdb) return { ...entry, state: 'crash' };
  return {
    ...entry,
    state: boot.downAtMs === undefined ? 'crash' : 'down',
    untilMs: boot.downAtMs ?? next.sinceMs,
  };
}

/**
 * Returns a host's boot, shutdown and login entries, newest first. wtmpdb marks a boot that crashed. The older `last`
 * of util-linux lists such a boot as lasting until the next orderly shutdown, so only its logins and the missing
 * shutdown entry show the crash.
 */
export function lastEntries(world: ShellWorld, host: string, isWtmpdb: boolean): LastEntry[] {
  const from = kernelReleaseOf(world.os[host]).release;
  const boots = bootsOf(world, host);
  const entries = boots.flatMap((boot, index): LastEntry[] => {
    const { sinceMs, upAtMs, downAtMs } = boot;
    const next = boots[index + 1];
    const untilMs = isWtmpdb
      ? downAtMs
      : boots.slice(index).find((later) => later.downAtMs !== undefined)?.downAtMs;
    const end =
      untilMs === undefined
        ? ({ state: isWtmpdb && next ? 'crash' : 'still running' } as const)
        : { untilMs };
    const reboot = { user: 'reboot', terminal: 'system boot', from, sinceMs, ...end };
    const shutdown =
      downAtMs !== undefined && next
        ? [{ user: 'shutdown', terminal: 'system down', from, sinceMs: downAtMs, untilMs: next.sinceMs }]
        : [];
    const logins = (world.shell.logins ?? [])
      .filter((login) => login.host === host && login.bootCount === boot.count)
      .map((login) => loginEntry(login, boot, next, isWtmpdb));
    if (isWtmpdb) return [...shutdown, reboot, ...logins];
    const levelEndMs = downAtMs ?? next?.upAtMs;
    const levelEnd =
      levelEndMs === undefined ? ({ state: 'still running' } as const) : { untilMs: levelEndMs };
    const level =
      upAtMs === undefined
        ? []
        : [{ user: 'runlevel', terminal: '(to lvl 5)', from, sinceMs: upAtMs, ...levelEnd }];
    return [reboot, ...level, ...logins, ...shutdown];
  });
  return entries.reverse();
}
