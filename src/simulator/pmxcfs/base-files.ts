/**
 * Creates the files and directories that every node needs in /etc/pve, as `pvecm updatecerts` does when pve-cluster
 * starts.
 */
import type { Context } from '../kernel/types.ts';
import type { OsHost } from '../os/types.ts';
import { isPveAtLeast } from '../os/version-order.ts';
import { ensureCertificates } from './certificates.ts';
import { isWritable, runningPmxcfs } from './cluster-status.ts';
import { entryAt } from './database.ts';
import { publishLrmStatus } from './lrm-status.ts';
import { commitDirectory, commitFile } from './replicate.ts';
import { mergeSshKeys } from './shared-ssh-keys.ts';
import type { PmxcfsWorld } from './types.ts';

/** The retry interval while there is no quorum. */
const RETRY_MS = 5000;

const SHARED_DIRECTORIES = [
  'firewall',
  'ha',
  'mapping',
  'nodes',
  'priv',
  'priv/acme',
  'priv/lock',
  'sdn',
  'virtual-guest',
] as const;
const NODE_DIRECTORIES = ['', '/lxc', '/openvz', '/priv', '/qemu-server'] as const;

/** Files an installation comes with. */
const INSTALLED_FILES: Readonly<Record<string, string>> = {
  'datacenter.cfg': 'keyboard: de\n',
  // The installer's choice for a root file system of ext4 without a thin pool beside it.
  'storage.cfg': 'dir: local\n\tpath /var/lib/vz\n\tcontent iso,vztmpl,backup,rootdir,images\n',
  'user.cfg': 'user:root@pam:1:0:::admin@example.org:::\n',
  'vzdump.cron':
    '# cluster wide vzdump cron schedule\n# Automatically generated file - do not edit\n\n' +
    'PATH="/usr/sbin:/usr/bin:/sbin:/bin"\n\n',
};

/** Adapts an installed file to the release: since Proxmox VE 9, `local` also has the content type `import`. */
function installedText(os: OsHost | undefined, path: string, text: string): string {
  return path === 'storage.cfg' && isPveAtLeast(os, '9') ? text.replace(/images$/m, 'images,import') : text;
}

function ensureDirectory<W extends PmxcfsWorld>(ctx: Context<W>, host: string, path: string): void {
  const running = runningPmxcfs(ctx.world, host);
  if (running !== undefined && entryAt(running.pmxcfs.database, path) === undefined)
    commitDirectory(ctx, host, path);
}

function ensureFile<W extends PmxcfsWorld>(ctx: Context<W>, host: string, path: string, text: string): void {
  const running = runningPmxcfs(ctx.world, host);
  if (running !== undefined && entryAt(running.pmxcfs.database, path) === undefined) {
    commitFile(ctx, host, path, text, text);
  }
}

/** Creates this node's missing files. `isForced` also renews the node certificate. Returns false without quorum. */
export function ensureBaseFiles<W extends PmxcfsWorld>(
  ctx: Context<W>,
  host: string,
  isForced = false,
): boolean {
  if (!isWritable(ctx.world, host)) return false;
  const hasMappings = isPveAtLeast(ctx.world.os[host], '8');
  for (const path of SHARED_DIRECTORIES) {
    if (path !== 'mapping' || hasMappings) ensureDirectory(ctx, host, path);
  }
  for (const path of NODE_DIRECTORIES) ensureDirectory(ctx, host, `nodes/${host}${path}`);
  for (const [path, text] of Object.entries(INSTALLED_FILES))
    ensureFile(ctx, host, path, installedText(ctx.world.os[host], path, text));
  ensureCertificates(ctx, host, isForced);
  mergeSshKeys(ctx, host);
  publishLrmStatus(ctx, host);
  return true;
}

/** Creates the base files when pve-cluster starts, retrying until there is quorum. Skips hosts without pve-manager. */
export function provideBaseFiles<W extends PmxcfsWorld>(ctx: Context<W>, host: string): void {
  const running = runningPmxcfs(ctx.world, host);
  if (running === undefined || ctx.world.os[host]?.packages['pve-manager'] === undefined) return;
  if (ensureBaseFiles(ctx, host)) return;
  ctx.schedule(RETRY_MS, 'pmxcfs.base-files', { host, pid: running.process.pid });
}
