/**
 * Support for shells inside containers. They run on the container's host with their own root directory and hostname.
 */
import type { ContainerView, Program, ShellContext } from './types.ts';

/** The host and, optionally, the container in which a command runs. */
export interface ExecTarget {
  readonly host: string;
  readonly container?: ContainerView | null;
}

/** The hostname that a command sees. */
export function hostnameOf({ world }: Pick<ShellContext, 'world'>, { host, container }: ExecTarget): string {
  return container?.hostname ?? world.os[host]?.hostname ?? host;
}

/** The key that identifies a container when its commands are notified that it has stopped. */
export function containerKey(host: string, vmid: string): string {
  return `${host}/${vmid}`;
}

/** The line that bash prints on exit. A container's shell is not a login shell. */
export function exitMessageOf({ container }: Pick<ExecTarget, 'container'>): string {
  return container ? 'exit\n' : 'logout\n';
}

/**
 * The programs that are available in simulated containers. None of them exposes host state that a container could not
 * see.
 */
const CONTAINER_PROGRAMS = new Set(
  `awk basename bash cat chmod clear cmp cp cut date df diff dirname du egrep env find free grep head hostname id ip less ln ls md5sum mkdir
  more mv nproc ping printenv readlink realpath rm rmdir sed seq sh sha1sum sha256sum sleep sort stat sync tail tee timeout touch tr truncate uname
  uniq uptime wc whoami xargs yes`.split(/\s+/),
);

/** Whether the program is simulated inside containers. Others would read the host's state. */
export function runsInContainers({ name }: Program): boolean {
  return CONTAINER_PROGRAMS.has(name);
}
