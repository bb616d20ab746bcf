/** The semantic checks that corosync 3.1 applies to a syntactically valid configuration. */

import { numberSetting } from './config.ts';
import type { ConfigSection } from './config-text.ts';
import { mergedSection, sectionsOf, settingOf } from './config-text.ts';
import type { ConfiguredNode, CorosyncConfig } from './config-types.ts';
import { consensusMs, tokenMs } from './timing.ts';

const HIGHEST_LINK = 7;
const SHORTEST_TIMEOUT_MS = 30;
const JOIN_DEFAULT_MS = 50;
/** The token timeout divided by this is the retransmission interval. */
const RETRANSMITS = 4.2;

/** The configured cipher and hash. With `secauth: on` they default to aes256 and sha256, otherwise to none. */
export function cryptoOf(totem: ConfigSection): { readonly cipher: string; readonly hash: string } {
  const isSecure = settingOf(totem, 'secauth') === 'on';
  return {
    cipher: settingOf(totem, 'crypto_cipher') ?? (isSecure ? 'aes256' : 'none'),
    hash: settingOf(totem, 'crypto_hash') ?? (isSecure ? 'sha256' : 'none'),
  };
}

function nodeIdError({ nodeId, addresses }: ConfiguredNode): string[] {
  const where = `for address '${Object.values(addresses)[0] ?? ''}'.`;
  if (nodeId === 0) return [`Knet requires an explicit nodeid to be specified ${where}`];
  return nodeId > 65_535 ? [`Knet requires nodeid to be less than 65536 ${where}`] : [];
}

/** The first error that corosync finds while it reads the totem section and the node list. */
export function totemReadError(
  totem: ConfigSection,
  { transport = 'knet', linkNumbers, nodes }: CorosyncConfig,
  own: ConfiguredNode,
): string | undefined {
  if (!/^(knet|udpu?)$/.test(transport)) return 'Invalid transport type. Should be udpu, udp or knet';
  const { cipher, hash } = cryptoOf(totem);
  if (cipher !== 'none' && hash === 'none')
    return 'crypto_cipher requires crypto_hash with value other than none';
  if (
    sectionsOf(totem, 'interface').some(
      (link) => !/^(udp|sctp)$/.test(settingOf(link, 'knet_transport') ?? 'udp'),
    )
  )
    return "Unrecognised knet_transport. expected 'udp' or 'sctp'";
  if (own.nodeId === 0) return 'Knet requires an explicit nodeid for the local node';
  if (settingOf(totem, 'ip_version') === 'ipv6')
    return `failed to parse bindnet address '${Object.values(own.addresses)[0]}'`;
  const tooHigh = linkNumbers.find((link) => link > HIGHEST_LINK);
  if (tooHigh)
    return `parse error in config: interface ring number ${tooHigh} is bigger than allowed maximum ${HIGHEST_LINK}`;
  return nodes.flatMap(nodeIdError)[0];
}

function linkError(
  root: ConfigSection,
  { linkNumbers, nodes }: CorosyncConfig,
  own: ConfiguredNode,
): string | undefined {
  const missing = linkNumbers.find((link) => own.addresses[link] === undefined);
  if (missing !== undefined) return `No multicast port specified for interface ${missing}`;
  const isNameless = sectionsOf(mergedSection(root, 'nodelist'), 'node').some(
    (node) => settingOf(node, 'name') === undefined,
  );
  if (linkNumbers.length > 1 && isNameless)
    return "for a multi-link configuration, all nodes must have a 'name' attribute";
  const counts = linkNumbers.map((link) => nodes.filter(({ addresses }) => link in addresses).length);
  return new Set(counts).size > 1 ? 'Not all nodes have the same number of links' : undefined;
}

function timeoutError(totem: ConfigSection, config: CorosyncConfig): string | undefined {
  const timeouts = {
    token: tokenMs(config),
    join: numberSetting(totem, 'join') || JOIN_DEFAULT_MS,
    consensus: consensusMs(config),
  };
  const tooShort = (name: string, ms: number, limit: string) =>
    `The ${name} timeout parameter (${ms} ms) may not be less than ${limit}.`;
  const short = Object.entries(timeouts).find(([, ms]) => ms < SHORTEST_TIMEOUT_MS);
  if (short) return tooShort(...short, `(${SHORTEST_TIMEOUT_MS} ms)`);
  const { tokenWarningPercent: percent = 0 } = config;
  if (percent > 100) return `The token warning parameter (${percent}%) must be between 0 (disabled) and 100.`;
  if (timeouts.token / RETRANSMITS < SHORTEST_TIMEOUT_MS)
    return 'Not appropriate token or token_retransmits_before_loss_const value set';
  return timeouts.consensus < timeouts.join
    ? tooShort('consensus', timeouts.consensus, `join timeout (${timeouts.join} ms)`)
    : undefined;
}

function modeError(
  totem: ConfigSection,
  { transport = 'knet', linkNumbers }: CorosyncConfig,
): string | undefined {
  if (settingOf(totem, 'version') !== '2')
    return 'This totem parser can only parse version 2 configurations.';
  const mode = settingOf(totem, 'link_mode') ?? 'passive';
  if (!/^(active|passive|rr)$/.test(mode))
    return `The Knet link mode "${mode}" specified is invalid.  It must be active, passive or rr.`;
  if (transport === 'knet') return undefined;
  if (linkNumbers.length > 1)
    return `${linkNumbers.length} is too many configured interfaces for non-Knet transport.`;
  return cryptoOf(totem).hash === 'none'
    ? undefined
    : 'crypto_cipher & crypto_hash are only valid for the Knet transport.';
}

/** The first error that corosync finds when it validates what it has read. */
export function totemValidationError(
  root: ConfigSection,
  config: CorosyncConfig,
  own: ConfiguredNode,
): string | undefined {
  const ids = config.nodes.map(({ nodeId }) => nodeId);
  const repeated = ids.find((id, index) => ids.indexOf(id) < index);
  if (repeated !== undefined) return `Nodeid ${repeated} appears twice in corosync.conf`;
  const totem = mergedSection(root, 'totem');
  const error = linkError(root, config, own) ?? modeError(totem, config) ?? timeoutError(totem, config);
  return error && `parse error in config: ${error}`;
}
