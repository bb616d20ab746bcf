/** Shares each node's root key and SSH host key with the cluster through /etc/pve. */

import type { Context } from '../kernel/types.ts';
import { localText } from '../os/files/config-files.ts';
import { localFileSystem } from '../os/files/filesystem.ts';
import { generateKeyPair, publicKeyIn } from '../os/network/ssh-keys.ts';
import { isPveAtLeast } from '../os/version-order.ts';
import { runningPmxcfs } from './cluster-status.ts';
import { entryAt } from './database.ts';
import { hostAddress } from './host-address.ts';
import { commitFile } from './replicate.ts';
import { AUTHORIZED_KEYS } from './ssh-trust.ts';
import type { PmxcfsWorld } from './types.ts';

/** Adds the lines a file does not have yet, and drops other lines that are stale. */
function mergeLines<W extends PmxcfsWorld>(
  ctx: Context<W>,
  host: string,
  path: string,
  lines: readonly string[],
  isStale: (line: string) => boolean = () => false,
): void {
  const old = entryAt(runningPmxcfs(ctx.world, host)?.pmxcfs.database, path)?.content;
  const kept = (old ?? '').split('\n').filter((line) => lines.includes(line) || !isStale(line));
  const text = [...new Set([...kept, ...lines])].flatMap((line) => (line === '' ? [] : `${line}\n`)).join('');
  if (text !== old) commitFile(ctx, host, path, text, text);
}

/**
 * Restores root's key pair and the symlink to the shared `authorized_keys`. If a regular file has replaced the link,
 * its keys are merged.
 */
function mergeRootKeys<W extends PmxcfsWorld>(ctx: Context<W>, host: string): void {
  const read = (path: string) => localText(ctx.world, host, path)?.split('\n') ?? [];
  const identity = '/root/.ssh/id_rsa';
  if (read(`${identity}.pub`).length === 0) generateKeyPair(ctx, host, identity, 'rsa');
  mergeLines(ctx, host, 'priv/authorized_keys', [...read(AUTHORIZED_KEYS), ...read(`${identity}.pub`)]);
  if (ctx.world.os[host]?.files[AUTHORIZED_KEYS]?.kind === 'symlink') return;
  localFileSystem.remove(ctx, host, AUTHORIZED_KEYS);
  localFileSystem.symlink(ctx, host, '/etc/pve/priv/authorized_keys', AUTHORIZED_KEYS);
}

/**
 * Adds this node's keys to the shared files. Other nodes' keys are kept, even those of removed nodes. Since 8.2, each
 * node also has its own host key file.
 */
export function mergeSshKeys<W extends PmxcfsWorld>(ctx: Context<W>, host: string): void {
  const address = hostAddress(ctx.world, host);
  const names = address === undefined ? [host] : [host, address];
  mergeRootKeys(ctx, host);
  const key = publicKeyIn(localText(ctx.world, host, '/etc/ssh/ssh_host_rsa_key.pub') ?? '');
  if (key === undefined) return;
  mergeLines(
    ctx,
    host,
    'priv/known_hosts',
    names.map((name) => `${name} ${key}`),
    (line) => names.some((name) => line.startsWith(`${name} `)),
  );
  if (!isPveAtLeast(ctx.world.os[host], '8.2')) return;
  mergeLines(ctx, host, `nodes/${host}/ssh_known_hosts`, [`${host} ${key}`], () => true);
}
