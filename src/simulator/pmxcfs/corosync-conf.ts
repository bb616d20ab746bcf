/** Propagates /etc/pve/corosync.conf to the local file that corosync reads. */

import type { Context } from '../kernel/types.ts';
import { placeFile } from '../os/files/local-space.ts';
import { runningPmxcfs } from './cluster-status.ts';
import { entryAt } from './database.ts';
import type { PmxcfsWorld } from './types.ts';

/** Where corosync reads its configuration. */
export const LOCAL_COROSYNC_CONF = '/etc/corosync/corosync.conf';
/**
 * The delay before pmxcfs asks corosync to reload, which lets the other nodes write their copy first (recorded: about
 * 1.03 s).
 */
const RELOAD_DELAY_MS = 1000;

/** `config_version` of a corosync.conf, 0 when there is none. */
function configVersionOf(text: string): number {
  return Number(/^\s*config_version:\s*(\d+)/m.exec(text)?.[1] ?? 0);
}

/**
 * Copies corosync.conf from the database to the local file if it differs, and schedules the reload. A
 * `config_version` lower than the local one is rejected and logged.
 */
export function acceptCorosyncConf<W extends PmxcfsWorld>(ctx: Context<W>, host: string): void {
  const running = runningPmxcfs(ctx.world, host);
  const entry = entryAt(running?.pmxcfs.database, 'corosync.conf');
  const os = ctx.world.os[host];
  if (running === undefined || entry === undefined || os === undefined || entry.content === '') return;
  const local = os.files[LOCAL_COROSYNC_CONF];
  if (local?.content === entry.content || running.process.isForcedLocal) return;
  const { pid } = running.process;
  const version = configVersionOf(entry.content);
  if (version < configVersionOf(local?.content ?? '')) {
    ctx.emit('pmxcfs.logged', { pid, entry: { kind: 'corosync-conf-older' } }, host);
    return;
  }
  placeFile(os.files, LOCAL_COROSYNC_CONF, {
    kind: 'file',
    content: entry.content,
    mode: 0o644,
    owner: 'root',
    group: 'root',
    modifiedAtMs: ctx.nowMs,
  });
  ctx.emit('pmxcfs.logged', { pid, entry: { kind: 'corosync-conf-written', version } }, host);
  if (running.process.isConnected) ctx.schedule(RELOAD_DELAY_MS, 'pmxcfs.reload-corosync', { host });
}
