/**
 * Encodes and decodes the Join Information that is copied from a member to a new node, in the shape that Proxmox VE
 * uses.
 */
import { corosyncConfig } from '#shell/api/cluster-config.ts';
import { webFingerprint } from '#shell/programs/pvecm/certificate.ts';
import { hostAddress } from '#simulator/pmxcfs/host-address.ts';
import type { Viewer } from '../../action.ts';

export interface JoinInformation {
  readonly ipAddress: string;
  readonly fingerprint: string;
  readonly clusterName: string;
  /** The member's address by link number. */
  readonly peerLinks: Readonly<Record<string, string>>;
}

/** Returns the node's join information, or undefined if it is not in a cluster. */
export function joinInformationOf({ world, host }: Viewer): JoinInformation | undefined {
  const config = corosyncConfig(world, host);
  if (!config) return undefined;
  return {
    ipAddress: hostAddress(world, host) ?? host,
    fingerprint: webFingerprint(world, host),
    clusterName: config.clusterName,
    peerLinks: config.nodes.find(({ name }) => name === host)?.addresses ?? {},
  };
}

export function encodeJoinInformation({ clusterName, ...rest }: JoinInformation): string {
  const json = JSON.stringify({ ...rest, totem: { cluster_name: clusterName } });
  return btoa(
    json.replace(/[^ -~]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`),
  );
}

/** Decodes pasted join information, ignoring whitespace. Returns undefined if it is invalid. */
export function decodeJoinInformation(text: string): JoinInformation | undefined {
  try {
    const { ipAddress, fingerprint, peerLinks, totem } = JSON.parse(atob(text.replace(/\s/g, '')));
    const clusterName: unknown = totem.cluster_name;
    const isText = (value: unknown): value is string => typeof value === 'string';
    if (!isText(ipAddress) || !isText(fingerprint) || !isText(clusterName)) return undefined;
    const links = Object.entries(peerLinks).filter(
      (link): link is [string, string] => /^[0-7]$/.test(link[0]) && isText(link[1]),
    );
    return { ipAddress, fingerprint, clusterName, peerLinks: Object.fromEntries(links) };
  } catch {
    return undefined;
  }
}
