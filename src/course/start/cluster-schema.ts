/** Validates an untrusted cluster description. */
import * as z from 'zod/mini';
import type { ClusterSpec } from '#simulator/scenario.ts';
import { RELEASE_NAMES } from '#simulator/scenarios/releases.ts';
import { OPENZFS_VERSIONS } from '#simulator/zfs/features.ts';

const HOSTS_MAX = 32;

export const list = <T extends z.ZodMiniType>(item: T, max: number) => z.array(item).check(z.maxLength(max));
export const integer = (min: number, max: number) => z.int().check(z.gte(min), z.lte(max));
export const text = (max: number) => z.string().check(z.maxLength(max));

/** The schema of a name. It is restrictive because names become object keys and command-line arguments. */
export const name = z.string().check(
  z.regex(/^[a-z\d][\w.-]{0,62}$/i, 'expected up to 63 letters, digits, dots, hyphens or underscores'),
  z.refine((value) => !(value in Object.prototype), 'this name is reserved'),
);
export const hostNames = () => list(name, HOSTS_MAX);

// These schemas are functions, so that they are built only for a Start that describes its cluster in full.
const word = () => text(200);
const file = () => text(100_000);
const count = () => z.int().check(z.gte(0));
const flag = () => z.optional(z.boolean());
const address = () => z.ipv4('expected an IPv4 address');

const disk = () =>
  z.strictObject({
    device: name,
    byId: word(),
    sizeBytes: integer(1, 1e15),
    sectorBytes: integer(512, 65_536),
    physicalSectorBytes: z.optional(integer(512, 65_536)),
    serial: z.optional(word()),
    model: z.optional(word()),
    isRotational: flag(),
  });

const host = () =>
  z.strictObject({
    name,
    role: z.enum(['pve', 'witness', 'storage']),
    release: z.optional(z.enum(RELEASE_NAMES)),
    addresses: z.record(name, address()),
    packages: z.optional(z.record(word(), word())),
    disabledUnits: z.optional(list(word(), 100)),
    enabledUnits: z.optional(list(word(), 100)),
    memoryBytes: z.optional(count()),
    disks: z.optional(list(disk(), 100)),
    zfs: z.optional(z.strictObject({ version: z.enum(OPENZFS_VERSIONS), hostId: z.optional(word()) })),
    exports: z.optional(list(word().check(z.regex(/^(?:\/\w[\w.-]*)+$/, 'expected an absolute path')), 1000)),
    isOff: flag(),
    bootMirror: z.optional(z.tuple([z.string(), z.string()])),
  });

const corosync = () =>
  z.strictObject({
    clusterName: name,
    configVersion: count(),
    transport: z.optional(word()),
    secauth: z.optional(word()),
    linkNumbers: list(integer(0, 7), 8),
    linkPriorities: z.optional(z.record(word(), integer(0, 255))),
    consensusMs: z.optional(count()),
    tokenWarningPercent: z.optional(integer(0, 100)),
    tokenMs: z.optional(count()),
    tokenCoefficientMs: z.optional(count()),
    nodes: list(
      z.strictObject({ name, nodeId: count(), votes: count(), addresses: z.record(word(), word()) }),
      HOSTS_MAX,
    ),
    device: z.optional(
      z.strictObject({
        host: word(),
        algorithm: z.enum(['ffsplit', 'lms']),
        tls: word(),
        port: z.optional(integer(1, 65_535)),
        tieBreaker: z.optional(word()),
        keepsActivePartition: flag(),
        votes: z.optional(count()),
      }),
    ),
    twoNode: flag(),
    waitForAll: flag(),
    lastManStanding: flag(),
    lastManStandingWindowMs: z.optional(count()),
    autoTieBreaker: flag(),
    autoTieBreakerNode: z.optional(word()),
    expectedVotes: z.optional(count()),
  });

const cephPool = () =>
  z.strictObject({
    name: word(),
    size: integer(1, 10),
    minSize: integer(1, 10),
    pgCount: integer(1, 32_768),
    application: z.enum(['rbd', 'cephfs', 'rgw', 'mgr']),
    autoscale: z.enum(['on', 'off', 'warn']),
    objects: count(),
    storedBytes: z.number().check(z.gte(0)),
    writtenObjectsPerSecond: z.number().check(z.gte(0)),
  });

const ceph = () =>
  z.strictObject({
    fsid: name,
    network: word(),
    monitors: list(z.strictObject({ host: name, address: address() }), HOSTS_MAX),
    disks: list(
      z.strictObject({
        host: name,
        device: name,
        sizeBytes: count(),
        id: z.optional(count()),
        deviceClass: z.optional(name),
      }),
      500,
    ),
    pools: list(cephPool(), 32),
    metadataServers: z.optional(hostNames()),
    fileSystems: z.optional(list(name, 32)),
    images: z.optional(list(z.strictObject({ name, pool: word(), sizeBytes: count() }), 500)),
  });

function duplicates(what: string, values: readonly string[]): string[] {
  return values
    .filter((value, at) => values.indexOf(value) < at)
    .map((value) => `duplicate ${what} '${value}'`);
}

function unknown(what: string, used: readonly string[], known: readonly string[]): string[] {
  return used.filter((value) => !known.includes(value)).map((value) => `unknown ${what} '${value}'`);
}

/** Contradictions between fields that are valid on their own. */
export function clusterProblems(spec: ClusterSpec): readonly string[] {
  const hosts = spec.hosts.map((each) => each.name);
  const networks = spec.networks.map((each) => each.name);
  const usedNetworks = spec.hosts.flatMap((each) => Object.keys(each.addresses));
  const addresses = spec.hosts.flatMap((each) => Object.values(each.addresses));
  const usedHosts = [
    ...(spec.cluster?.nodes ?? []).map((node) => node.name),
    ...[...(spec.ceph?.monitors ?? []), ...(spec.ceph?.disks ?? [])].map((part) => part.host),
    ...Object.keys(spec.clusterFiles ?? {}),
  ];
  return [
    ...(spec.hosts.some(({ role }) => role === 'pve') ? [] : ['no Proxmox VE node']),
    ...duplicates('host', hosts),
    ...duplicates('network', networks),
    ...duplicates('address', addresses),
    ...unknown('network', usedNetworks.concat(spec.clientNetwork ?? []), networks),
    ...unknown('host', usedHosts, hosts),
  ];
}

export const clusterSchema = z.lazy(() =>
  z.strictObject({
    name: text(2500),
    startEpochMs: integer(0, 4e12),
    networks: list(z.strictObject({ name, label: word(), prefixLength: integer(1, 32), nic: name }), 16),
    clientNetwork: z.optional(name),
    // A full cluster may still have a QDevice and storage servers.
    hosts: list(host(), 2 * HOSTS_MAX),
    cluster: z.optional(corosync()),
    hasDeviceCertificates: flag(),
    clusterFiles: z.optional(
      z.record(name, z.strictObject({ config: z.optional(file()), authkey: z.optional(word()) })),
    ),
    pveFiles: z.optional(z.record(word(), file())),
    ceph: z.optional(ceph()),
    runningForMs: z.optional(integer(0, 3_600_000)),
    vmBootMs: z.optional(integer(1000, 900_000)),
  }),
) satisfies z.ZodMiniType<ClusterSpec>;
