/** The known_hosts files as the ssh client uses them. */

import {
  CLUSTER_KNOWN_HOSTS,
  globalKnownHosts,
  USER_KNOWN_HOSTS,
  verifyHostKey,
} from '#simulator/pmxcfs/ssh-trust.ts';
import { writeFile } from '../../files.ts';
import type { Process } from '../../types.ts';

/** Settings of `-o`, with lower-case names. */
type Settings = ReadonlyMap<string, string>;

function userFile(settings: Settings): string {
  return settings.get('userknownhostsfile')?.replace(/^~/, '/root') ?? USER_KNOWN_HOSTS;
}

/**
 * Looks up the server's key in the known_hosts files. Unless `HostKeyAlias` or `UserKnownHostsFile` is set, the keys
 * that the nodes have published in /etc/pve are trusted too.
 */
export function lookUpHost(
  { ctx: { world }, host }: Process,
  name: string,
  server: string,
  settings: Settings,
) {
  const paths = [userFile(settings), settings.get('globalknownhostsfile') ?? globalKnownHosts(world, host)];
  const verdict = verifyHostKey(world, host, server, name, paths);
  if (verdict !== 'unknown' || settings.has('hostkeyalias') || settings.has('userknownhostsfile'))
    return verdict;
  const published = [CLUSTER_KNOWN_HOSTS, `/etc/pve/nodes/${server}/ssh_known_hosts`];
  return verifyHostKey(world, host, server, server, published) === 'known' ? 'known' : 'unknown';
}

/** Appends a server's key to known_hosts under the name used to connect. */
export function addKnownHost(process: Process, name: string, key: string, settings: Settings): void {
  writeFile(process, userFile(settings), `${name} ${key}\n`, true);
}
