/** A node's certificates, for `/nodes/NODE/certificates/info`. */
import type { World } from '#simulator/cluster.ts';
import { contentSha256 } from '#simulator/os/checksums.ts';
import { epochSecondsOf } from '#simulator/os/wall-clock.ts';
import { nodeCertificate } from '#simulator/pmxcfs/certificates.ts';
import { runningPmxcfs } from '#simulator/pmxcfs/cluster-status.ts';
import { entryAt } from '#simulator/pmxcfs/database.ts';
import type { DatabaseEntry } from '#simulator/pmxcfs/types.ts';
import { webFingerprint } from '../programs/pvecm/certificate.ts';
import { type ApiObject, integer, optional, type Properties, text, timestamp } from './schema.ts';

const DAY_S = 86_400;
/** Validity periods of the cluster's CA certificate and of node certificates. */
const AUTHORITY_DAYS = 3650;
const NODE_DAYS = 730;
const LOOPBACK_NAMES = ['127.0.0.1', '0000:0000:0000:0000:0000:0000:0000:0001', 'localhost'];

export const CERTIFICATE_PROPERTIES: Properties = {
  filename: optional(text),
  fingerprint: optional(text),
  subject: optional(text),
  issuer: optional(text),
  notbefore: optional(timestamp),
  notafter: optional(timestamp),
  'public-key-type': optional(text),
  'public-key-bits': optional(integer),
  san: optional(text),
  pem: optional(text),
};

/** The CA's subject, which contains a UUID unique to the cluster. */
function authorityName({ content }: DatabaseEntry): string {
  const parts = /^(.{8})(.{4})(.{4})(.{4})(.{12})/.exec(contentSha256(`CA ${content}`)) ?? [];
  return `/CN=Proxmox Virtual Environment/OU=${parts.slice(1).join('-')}/O=PVE Cluster Manager CA`;
}

function fingerprintOf({ content }: DatabaseEntry): string {
  return (contentSha256(content).toUpperCase().match(/../g) ?? []).join(':');
}

/** Lists the cluster's CA certificate and the node's certificate. The list is empty while `/etc/pve` is not mounted. */
export function certificateRows(world: World, host: string): readonly ApiObject[] {
  const database = runningPmxcfs(world, host)?.pmxcfs.database;
  const authority = entryAt(database, 'pve-root-ca.pem');
  const own = entryAt(database, `nodes/${host}/pve-ssl.pem`);
  if (authority === undefined || own === undefined) return [];
  const issuer = authorityName(authority);
  const names = [...LOOPBACK_NAMES, ...nodeCertificate(world, host).names];
  const validity = ({ modifiedAtMs }: DatabaseEntry, days: number) => {
    const notbefore = epochSecondsOf(world, modifiedAtMs);
    return { notbefore, notafter: notbefore + days * DAY_S };
  };
  const key = { 'public-key-type': 'rsaEncryption' };
  return [
    {
      filename: 'pve-root-ca.pem',
      fingerprint: fingerprintOf(authority),
      subject: issuer,
      issuer,
      ...validity(authority, AUTHORITY_DAYS),
      ...key,
      'public-key-bits': 4096,
      san: [],
      pem: authority.content,
    },
    {
      filename: 'pve-ssl.pem',
      fingerprint: webFingerprint(world, host),
      subject: `/OU=PVE Cluster Node/O=Proxmox Virtual Environment/CN=${names.at(-1)}`,
      issuer,
      ...validity(own, NODE_DAYS),
      ...key,
      'public-key-bits': 2048,
      san: names,
      pem: own.content,
    },
  ];
}
