/** The configuration checks that corosync runs at start-up and for `corosync -t`. */

import { parseIpv4 } from '../hardware/ipv4.ts';
import { findAddress } from '../hardware/reachability.ts';
import { localText } from '../os/files/config-files.ts';
import { byteLength } from '../os/files/content.ts';
import { resolveName } from '../os/network/names.ts';
import type { OsWorld } from '../os/types.ts';
import { parseCorosyncConfig } from './config.ts';
import { type ConfigSection, mergedSection, settingOf } from './config-text.ts';
import { cryptoOf, totemReadError, totemValidationError } from './totem-check.ts';
import type { ConfiguredNode, CorosyncConfig } from './types.ts';

export const CONFIG_PATH = '/etc/corosync/corosync.conf';
export const AUTHKEY_PATH = '/etc/corosync/authkey';
/**
 * The source locations that corosync reports when it exits after an error in reading or validating its configuration.
 */
const READ_ERROR_LOCATION = 'main.c:1417';
export const VALIDATION_ERROR_LOCATION = 'main.c:1445';

const KEY_BITS = { least: 1024, usual: 2048 } as const;

/** Content of a key file of the usual size. Equal labels give equal keys. */
export function authkeyText(label: string): string {
  return `${label.padEnd(KEY_BITS.usual / 8 - 1)}\n`;
}

/** The result of the checks: the usable configuration, or the error with which corosync exits. */
export type ConfigCheck =
  | {
      readonly ok: true;
      /** The parsed configuration, with host names resolved to addresses. */
      readonly config: CorosyncConfig;
      readonly root: ConfigSection;
      readonly nodeId: number;
      /** The cipher, hash and key as one string. Nodes can communicate only if theirs are equal. */
      readonly authkey: string;
    }
  /**
   * A failed check. A parser error is printed as plain text, because corosync has no log yet. Any other error is a
   * log line of `subsystem`.
   */
  | {
      readonly ok: false;
      readonly error: string;
      readonly status: number;
      readonly isParserError: boolean;
      /** The source location in corosync's final log line. */
      readonly place: string;
      readonly subsystem?: string;
    };

/** Why corosync does not start. */
export type ConfigRefusal = Extract<ConfigCheck, { ok: false }>;

function refuse(error: string, place: string, status = 8): ConfigRefusal {
  return { ok: false, error, status, isParserError: false, place };
}

/** The first error in votequorum's options, in corosync's wording. */
export function votequorumError(config: CorosyncConfig): string | undefined {
  const { device, nodes } = config;
  const votes = nodes.reduce((sum, node) => sum + node.votes, 0);
  if (nodes.length === 0 && config.expectedVotes === undefined)
    return 'configuration error: nodelist or quorum.expected_votes must be configured!';
  if (config.twoNode && device)
    return 'configuration error: two_node and quorum device cannot be configured at the same time!';
  if (config.autoTieBreaker && votes % 2 === 1 && !config.waitForAll && config.lastManStanding)
    return 'configuration error: auto_tie_breaker & last_man_standing not available in odd sized cluster';
  if (device && config.lastManStanding)
    return 'configuration error: quorum.device is not compatible with last_man_standing';
  if (device && config.autoTieBreaker)
    return 'configuration error: quorum.device is not compatible with auto_tie_breaker';
  if (device && device.votes === undefined && votes !== nodes.length)
    return 'configuration error: quorum.device.votes must be specified when not all nodes votes 1';
  return undefined;
}

function resolveNode(world: OsWorld, host: string, node: ConfiguredNode): ConfiguredNode {
  const links = Object.entries(node.addresses).map(
    ([link, name]) => [link, resolveName(world, host, name) ?? name] as const,
  );
  return { ...node, addresses: Object.fromEntries(links) };
}

/** This host's entry in the node list, matched by name or else by address. */
function localNode(
  world: OsWorld,
  host: string,
  nodes: readonly ConfiguredNode[],
): ConfiguredNode | undefined {
  return (
    nodes.find(({ name }) => name === world.os[host]?.hostname) ??
    nodes.find(({ addresses }) =>
      Object.values(addresses).some((address) => findAddress(world, address)?.host === host),
    )
  );
}

function readKey(world: OsWorld, host: string, totem: ConfigSection): string | ConfigRefusal {
  const { cipher, hash } = cryptoOf(totem);
  if (hash === 'none') return '';
  const path = settingOf(totem, 'keyfile') ?? AUTHKEY_PATH;
  const key = localText(world, host, path);
  if (key === undefined)
    return refuse(`Could not open ${path}: No such file or directory`, READ_ERROR_LOCATION);
  const bits = byteLength(key) * 8;
  if (bits < KEY_BITS.least)
    return refuse(
      `Could only read ${bits} bits of minimum ${KEY_BITS.least} bits from ${path}.`,
      READ_ERROR_LOCATION,
    );
  return [cipher, hash, key.trimEnd()].join();
}

/** Checks the text of a configuration, and the key, as `corosync` does when it starts. */
export function checkConfig(
  world: OsWorld,
  host: string,
  text = localText(world, host, CONFIG_PATH),
): ConfigCheck {
  if (text === undefined)
    return {
      ...refuse(`Can't read file ${CONFIG_PATH}: No such file or directory`, ''),
      isParserError: true,
    };
  const parsed = parseCorosyncConfig(text);
  if (!parsed.ok) return { ...refuse(parsed.error, ''), isParserError: true };
  const { root } = parsed;
  const nodes = parsed.config.nodes.map((node) => resolveNode(world, host, node));
  const config = { ...parsed.config, nodes };
  if (config.linkNumbers.length === 0)
    return refuse('parse error in config: No interfaces defined', VALIDATION_ERROR_LOCATION);
  const unresolved = nodes
    .flatMap(({ addresses }) => Object.values(addresses))
    .find((address) => parseIpv4(address) === undefined);
  if (unresolved?.includes(':'))
    return refuse(`IPv6 address '${unresolved}': not simulated yet`, READ_ERROR_LOCATION);
  if (unresolved !== undefined)
    return refuse(`failed to parse node address '${unresolved}'`, READ_ERROR_LOCATION);
  const own = localNode(world, host, nodes);
  if (!own) return refuse('No valid name found for local host', READ_ERROR_LOCATION);
  const totem = mergedSection(root, 'totem');
  const unreadable = totemReadError(totem, config, own);
  if (unreadable) return refuse(unreadable, READ_ERROR_LOCATION);
  const authkey = readKey(world, host, totem);
  if (typeof authkey !== 'string') return authkey;
  const invalid = totemValidationError(root, config, own);
  return invalid
    ? refuse(invalid, VALIDATION_ERROR_LOCATION)
    : { ok: true, config, root, nodeId: own.nodeId, authkey };
}

/** Checks for errors that only a real start finds. `corosync -t` accepts them. */
export function checkServices(root: ConfigSection, config: CorosyncConfig): ConfigRefusal | undefined {
  const provider = settingOf(mergedSection(root, 'quorum'), 'provider');
  if (provider !== undefined && provider !== 'corosync_votequorum') {
    const error = `Quorum provider: ${provider} failed to initialize.`;
    return { ...refuse(error, 'service.c:356', 20), subsystem: 'QUORUM' };
  }
  const error = votequorumError(config);
  return error === undefined ? undefined : { ...refuse(error, 'service.c:356', 20), subsystem: 'QUORUM' };
}
