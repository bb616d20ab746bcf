/** The files that pvecm reads and writes, inside and outside /etc/pve. */

import { localText } from '#simulator/os/files/config-files.ts';
import { placeFile } from '#simulator/os/files/local-space.ts';
import { parentOf } from '#simulator/os/files/paths.ts';
import { makeDirectories } from '#simulator/os/files/put-file.ts';
import { SSHD_CONFIG } from '#simulator/os/network/sshd.ts';
import { allocatePid, restartUnit } from '#simulator/os/units.ts';
import { writeClusterLog } from '#simulator/pmxcfs/cluster-log.ts';
import { isWritable, writeErrorText } from '#simulator/pmxcfs/cluster-status.ts';
import { clusterFileSystem } from '#simulator/pmxcfs/filesystem.ts';
import { authkeyText } from '#simulator/quorum/config-check.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Resume, ShellContext, Wait } from '../../types.ts';

export const CLUSTER_CONF = '/etc/pve/corosync.conf';
export const AUTHKEY = '/etc/corosync/authkey';

/** Text of corosync.conf in the cluster file system, undefined when there is none. */
export function readClusterConf(ctx: ShellContext, host: string): string | undefined {
  const result = clusterFileSystem.read(ctx, host, CLUSTER_CONF);
  return result.ok ? result.value : undefined;
}

/** Like `readClusterConf`, but fails if the node is not in a cluster. */
export function requireClusterConf(ctx: ShellContext, host: string): string {
  return (
    readClusterConf(ctx, host) ??
    fail(`Error: Corosync config '${CLUSTER_CONF}' does not exist - is this node part of a cluster?`)
  );
}

/** Fails without quorum. Most Proxmox VE tools detect this from the write bit of /etc/pve/local. */
export function requireQuorum(ctx: ShellContext, host: string): void {
  if (!isWritable(ctx.world, host)) fail('cluster not ready - no quorum?');
}

/**
 * Replaces corosync.conf: first corosync.conf.new, then the rename. While the token is lost, for instance
 * because `delnode` has just killed a node, it hangs like every write to /etc/pve.
 */
export function* writeClusterConf(
  ctx: ShellContext,
  host: string,
  text: string,
): Generator<Wait, void, Resume> {
  yield* waitForDelivery(ctx, host);
  const temporary = `${CLUSTER_CONF}.new`;
  const written = clusterFileSystem.write(ctx, host, temporary, text, false);
  const moved = written.ok ? clusterFileSystem.rename(ctx, host, temporary, CLUSTER_CONF) : written;
  const os = ctx.world.os[host];
  if (moved.ok || os === undefined) return;
  fail(`unable to open file '${temporary}.tmp.${allocatePid(os)}' - ${writeErrorText(ctx.world, host)}`);
}

/** Writes a notice to the cluster log under the process name `tag` and a new PID. */
export function logClusterNotice(ctx: ShellContext, host: string, tag: string, message: string): void {
  const os = ctx.world.os[host];
  if (os === undefined) return;
  writeClusterLog(ctx, host, { tag, priority: 5, pid: allocatePid(os), user: 'root@pam', message });
}

/** Writes a root-owned file outside /etc/pve, creating its parent directories. */
export function writeLocalFile(
  ctx: ShellContext,
  host: string,
  path: string,
  content: string,
  mode = 0o644,
): void {
  const os = ctx.world.os[host];
  if (os === undefined) return;
  makeDirectories(ctx, host, parentOf(path));
  const facts = { kind: 'file', mode, owner: 'root', group: 'root' } as const;
  placeFile(os.files, path, { ...facts, content, modifiedAtMs: ctx.nowMs });
}

/** Writes a new corosync key. */
export function writeAuthkey(ctx: ShellContext, host: string, path: string): void {
  const label = ctx.randomInt('pvecm.authkey', 1, 0x7fffffff).toString(16).padStart(8, '0');
  writeLocalFile(ctx, host, path, authkeyText(`corosync authkey ${label}`), 0o400);
}

/**
 * Sets `PermitRootLogin yes` in sshd_config and restarts sshd if that changed it. This is part of creating or joining
 * a cluster.
 */
export function permitRootLogin(ctx: ShellContext, host: string): void {
  const text =
    localText(ctx.world, host, SSHD_CONFIG) ??
    fail(`can't open '${SSHD_CONFIG}' - No such file or directory`);
  if (/^PermitRootLogin\s+yes\s*$/m.test(text)) return;
  const changed = text.replace(/^#?PermitRootLogin.*$/m, 'PermitRootLogin yes');
  writeLocalFile(ctx, host, SSHD_CONFIG, changed === text ? `${text}\nPermitRootLogin yes\n` : changed);
  restartUnit(ctx, host, 'ssh');
}
