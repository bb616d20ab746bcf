/** A host's APT archives (repositories) and whether they are reachable. */

import type { World } from '#simulator/cluster.ts';
import { isOnLink } from '#simulator/hardware/ipv4.ts';
import { passesPackets } from '#simulator/hardware/reachability.ts';
import { configLines, localText } from '#simulator/os/files/config-files.ts';
import type { Process } from '../../types.ts';
import {
  CEPH_RELEASES,
  type PackageFacts,
  type PackageOrigin,
  packageCatalogue,
} from './package-catalogue.ts';

const PRIVATE_ADDRESS = /^(?:10|127|172\.(?:1[6-9]|2\d|3[01])|192\.168|192\.0\.2)\./;

export interface Archive {
  readonly origin: PackageOrigin;
  /** The repository's base URL, e.g. `http://mirror.example/debian`. */
  readonly uri: string;
  readonly suite: string;
  readonly component: string;
}

function field(stanza: string, name: string): string | undefined {
  const line = stanza.split('\n').find((candidate) => candidate.startsWith(`${name}:`));
  return line?.slice(name.length + 1).trim();
}

function originOf(uri: string, suite: string): PackageOrigin {
  if (uri.includes('/ceph-')) return 'ceph';
  if (uri.includes('proxmox') || uri.endsWith('/pve')) return 'pve';
  return suite.endsWith('-security') ? 'debian-security' : 'debian';
}

function readStanza(stanza: string): readonly Archive[] {
  const uri = field(stanza, 'URIs')?.replace(/\/$/, '');
  const suites = field(stanza, 'Suites')?.split(/\s+/) ?? [];
  const component = field(stanza, 'Components')?.split(/\s+/)[0] ?? 'main';
  if (uri === undefined || field(stanza, 'Enabled') === 'no' || field(stanza, 'Enabled') === 'false')
    return [];
  return suites.map((suite) => ({ origin: originOf(uri, suite), uri, suite, component }));
}

/** The archives of a host in the order of its source files (`/etc/apt/sources.list.d/*.sources`, deb822 format). */
export function archivesOf(world: World, host: string): readonly Archive[] {
  return Object.entries(world.os[host]?.files ?? {})
    .filter(([path]) => /^\/etc\/apt\/sources\.list\.d\/[^/]+\.sources$/.test(path))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([, node]) => node.content.split(/\n\s*\n/).flatMap(readStanza));
}

/** The archive a package comes from; undefined when no source of the host offers it. */
export function archiveOf(world: World, host: string, facts: PackageFacts): Archive | undefined {
  return archivesOf(world, host).find(
    (archive) => archive.origin === facts.origin && !needsSubscription(archive),
  );
}

/** The package that the host would install. Ceph's version depends on the configured repository. */
export function candidateOf({ ctx, host }: Process, name: string): PackageFacts | undefined {
  const facts = packageCatalogue[name];
  const uri = facts && archiveOf(ctx.world, host, facts)?.uri;
  const ceph = CEPH_RELEASES.find((release) => uri?.endsWith(`/ceph-${release.name}`));
  return facts && ceph ? { ...facts, version: ceph.version } : facts;
}

/** Whether an archive requires a subscription. Simulated nodes have none, so it rejects them. */
export function needsSubscription(archive: Archive): boolean {
  return serverName(archive) === 'enterprise.proxmox.com';
}

/** Returns the host name in an archive's URL. */
export function serverName(archive: Archive): string {
  return archive.uri.replace(/^[a-z]+:\/\//, '').replace(/[/:].*$/, '');
}

/** Whether the host has internet access. As set up by the installer, the route uses the first NIC. */
export function isArchiveReachable(world: World, host: string): boolean {
  const nic = world.hardware.hosts[host]?.nics[0];
  // The router is the only name server with a private address; public ones are assumed to answer.
  const hasNameServer = configLines(localText(world, host, '/etc/resolv.conf') ?? '').some(
    ({ key, values: [server = ''] }) =>
      key === 'nameserver' && (server === nic?.gateway || !PRIVATE_ADDRESS.test(server)),
  );
  return nic !== undefined && passesPackets(world, nic) && isOnLink(nic, nic.gateway ?? '') && hasNameServer;
}
