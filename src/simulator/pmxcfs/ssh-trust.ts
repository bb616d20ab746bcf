/** SSH trust between two hosts: the client checks the host key, the server checks the login. */

import { memoize } from '../kernel/memoize.ts';
import type { LoginRefusal } from '../os/events.ts';
import { localText, matchesPattern } from '../os/files/config-files.ts';
import { normalise } from '../os/files/paths.ts';
import { fingerprintOf, loadPrivateKey, publicKeyIn } from '../os/network/ssh-keys.ts';
import { hostKeys } from '../os/network/sshd.ts';
import { isPveAtLeast } from '../os/version-order.ts';
import { runningPmxcfs } from './cluster-status.ts';
import { entryAt } from './database.ts';
import { isBelowMountPoint, relativePath, resolveLinks } from './paths.ts';
import type { PmxcfsWorld } from './types.ts';

export const USER_KNOWN_HOSTS = '/root/.ssh/known_hosts';
export const CLUSTER_KNOWN_HOSTS = '/etc/pve/priv/known_hosts';
export const AUTHORIZED_KEYS = '/root/.ssh/authorized_keys';

/** Content of a file on the root disk or in /etc/pve; follows one symbolic link. */
export function keyFileText(world: PmxcfsWorld, host: string, path: string): string | undefined {
  const local = world.os[host]?.files[path];
  const real = local?.kind === 'symlink' ? local.content : path;
  if (!isBelowMountPoint(real)) return localText(world, host, real);
  return entryAt(runningPmxcfs(world, host)?.pmxcfs.database, resolveLinks(host, relativePath(real), true))
    ?.content;
}

const parseKeys = memoize((text) =>
  text.split('\n').flatMap((line, index) => {
    const key = line.trimStart().startsWith('#') ? undefined : publicKeyIn(line);
    return key === undefined ? [] : [{ key, names: knownHostNames(line), line: index + 1 }];
  }),
);

/** The names at the start of a known_hosts line, in lower case. */
export function knownHostNames(line: string): string[] {
  return line.replace(/\s.*/, '').toLowerCase().split(',');
}

/** The path of the system-wide known_hosts file. Before Proxmox VE 8.2, it is the cluster's shared file. */
export function globalKnownHosts(world: PmxcfsWorld, host: string): string {
  return isPveAtLeast(world.os[host], '8.2') ? '/etc/ssh/ssh_known_hosts' : CLUSTER_KNOWN_HOSTS;
}

/** A known_hosts entry that contradicts the server's key. */
interface StaleKey {
  readonly path: string;
  readonly line: number;
  readonly key: string;
  /** The key that the server sent instead. */
  readonly sent: { readonly type: string; readonly fingerprint: string };
  /** The first of the files, to which new keys are added. */
  readonly userPath: string;
}

const typeOf = (key: string): string => (key.startsWith('ssh-rsa') ? 'RSA' : 'ED25519');

/** Looks up `name` in the client's known_hosts files and compares it with the server's keys. */
export function verifyHostKey(
  world: PmxcfsWorld,
  client: string,
  server: string,
  name: string,
  paths: readonly string[],
): 'known' | 'unknown' | StaleKey {
  const offered = hostKeys(world, server);
  const entries = paths.flatMap((path) =>
    parseKeys(keyFileText(world, client, path) ?? '')
      .filter(({ names }) => names.includes(name.toLowerCase()))
      .map(({ key, line }) => ({ path, line, key })),
  );
  if (entries.some(({ key }) => offered.includes(key))) return 'known';
  const stale = entries.at(-1);
  if (!stale) return 'unknown';
  const key = offered.find((one) => typeOf(one) === typeOf(stale.key)) ?? offered[0] ?? '';
  const sent = { type: typeOf(key), fingerprint: fingerprintOf(server, key) };
  return { ...stale, sent, userPath: paths[0] ?? stale.path };
}

export function changedKeyWarning(name: string, stale: StaleKey, isStrict = true): string[] {
  const { path, line, key, sent, userPath } = stale;
  const bar = '@'.repeat(59);
  return [
    bar,
    '@    WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED!     @',
    bar,
    'IT IS POSSIBLE THAT SOMEONE IS DOING SOMETHING NASTY!',
    'Someone could be eavesdropping on you right now (man-in-the-middle attack)!',
    'It is also possible that a host key has just been changed.',
    `The fingerprint for the ${sent.type} key sent by the remote host is`,
    `${sent.fingerprint}.`,
    'Please contact your system administrator.',
    `Add correct host key in ${userPath} to get rid of this message.`,
    `Offending ${typeOf(key)} key in ${path}:${line}`,
    '  remove with:',
    `  ssh-keygen -f '${path}' -R '${name.toLowerCase()}'`,
    ...(isStrict
      ? [`Host key for ${name.toLowerCase()} has changed and you have requested strict checking.`]
      : []),
  ];
}

type Method = 'publickey' | 'password';

/** The authentication methods that a server offers. */
export function offeredMethods(world: PmxcfsWorld, server: string): Method[] {
  const settings = world.os[server]?.sshd;
  const methods: Method[] = settings?.pubkeyauthentication?.[0] === 'yes' ? ['publickey'] : [];
  return settings?.passwordauthentication?.[0] === 'yes' ? [...methods, 'password'] : methods;
}

/** The refusal from an Allow or Deny list in sshd_config that blocks root from this client, if any. */
export function accessListRefusal(
  world: PmxcfsWorld,
  client: string,
  server: string,
): LoginRefusal | undefined {
  const { allowusers = [], allowgroups = [], denyusers = [], denygroups = [] } = world.os[server]?.sshd ?? {};
  const isRoot = (pattern: string) => {
    const [user = '', from = '*'] = pattern.split('@');
    return (
      matchesPattern(user, 'root') &&
      world.hardware.hosts[client]?.nics.some(({ address }) => matchesPattern(from, address))
    );
  };
  const lists = [
    ['Users', denyusers, allowusers],
    ['Groups', denygroups, allowgroups],
  ] as const;
  for (const [list, denied, allowed] of lists) {
    if (denied.some(isRoot)) return { rule: 'denied', list };
    if (allowed.length > 0 && !allowed.some(isRoot)) return { rule: 'not-allowed', list };
  }
  return undefined;
}

/** Does sshd_config let root log in from this client with this method? */
export function permitsRoot(world: PmxcfsWorld, client: string, server: string, method: Method): boolean {
  const [permit = ''] = world.os[server]?.sshd?.permitrootlogin ?? [];
  return (
    offeredMethods(world, server).includes(method) &&
    (permit === 'yes' || (method === 'publickey' && permit.endsWith('-password'))) &&
    accessListRefusal(world, client, server) === undefined
  );
}

/**
 * Looks for one of the client's keys in root's authorised keys. `unsafePaths` lists the world-writable paths that
 * made the server skip a key file.
 */
export function findAuthorizedKey(
  world: PmxcfsWorld,
  client: string,
  server: string,
  identities: readonly string[] = ['/root/.ssh/id_rsa', '/root/.ssh/id_ed25519'],
): { readonly isFound: boolean; readonly unsafePaths: readonly string[] } {
  const { sshd, files } = world.os[server] ?? {};
  const isUnsafe = (path: string) =>
    sshd?.strictmodes?.[0] === 'yes' &&
    files?.[path]?.kind !== 'symlink' &&
    ((files?.[path]?.mode ?? 0) & 0o002) !== 0;
  const own = identities.map((path) => loadPrivateKey(world.os[client]?.files[path]));
  const lists = (sshd?.authorizedkeysfile ?? [])
    .map((path) => normalise(path.replace(/%h|^~/, '/root').replace('%u', 'root'), '/root'))
    .flatMap((path) => {
      const text = keyFileText(world, server, path);
      return text === undefined ? [] : { text, unsafe: [path, '/root/.ssh', '/root'].find(isUnsafe) };
    });
  return {
    isFound: lists.some(
      ({ text, unsafe }) => !unsafe && parseKeys(text).some(({ key }) => own.includes(key)),
    ),
    unsafePaths: lists.flatMap(({ unsafe }) => unsafe ?? []),
  };
}

/** Does the server accept one of these private keys of the client's root? */
export function acceptsKey(
  world: PmxcfsWorld,
  client: string,
  server: string,
  identities?: readonly string[],
): boolean {
  return (
    permitsRoot(world, client, server, 'publickey') &&
    findAuthorizedKey(world, client, server, identities).isFound
  );
}
