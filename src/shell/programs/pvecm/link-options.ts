/** The options `create` and `add` share: links, node id, votes. */
import { parseIpv4 } from '#simulator/hardware/ipv4.ts';
import { readProperties } from '#simulator/settings/property-string.ts';
import { integer, propertyString, REQUIRED_TEXT } from '#simulator/settings/schemas.ts';
import type { OptionDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import type { Links } from './cluster-config.ts';

const HOST_NAME = /^[a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?(\.[a-zA-Z0-9-]+)*$/;

function verifyAddress(text: string): string | undefined {
  const isValid = parseIpv4(text) !== undefined || (HOST_NAME.test(text) && !/^[\d.]+$/.test(text));
  return isValid ? undefined : `value does not look like a valid address: ${text}`;
}

const LINK = propertyString(
  { address: { ...REQUIRED_TEXT, verify: verifyAddress }, priority: integer(0, 255) },
  'address',
);

export const LINK_OPTION: OptionDeclaration = {
  name: 'link[n]',
  type: 'string',
  highestNumber: 7,
  valueText: '[address=]<IP> [,priority=<integer>]',
  format: LINK.format,
  candidates: ({ ctx, host }) => ctx.world.hardware.hosts[host]?.nics.map((nic) => nic.address) ?? [],
  description: 'IP address and optional priority of a Corosync link of the node, from link0 to link7.',
};

export const NODE_ID_OPTION: OptionDeclaration = {
  name: 'nodeid',
  type: 'integer',
  minimum: 1,
  description: 'Corosync node ID. The default is the lowest free one.',
};

/** The links given on the command line, by number. */
export function linksOf({ text }: Parameters): Links {
  const links: Record<number, { address: string; priority?: number }> = {};
  for (let number = 0; number <= 7; number++) {
    const value = text[`link${number}`];
    if (value === undefined) continue;
    const { address = '', priority } = readProperties(value, LINK.format);
    links[number] = { address, ...(priority === undefined ? {} : { priority: Number(priority) }) };
  }
  return links;
}

/** Returns the value of a numeric option, or undefined if it was not given. */
export function numberOf({ text }: Parameters, name: string): number | undefined {
  const value = text[name];
  return value === undefined ? undefined : Number(value);
}

/** Returns an error message if a cluster or node name breaks the rules for host names. */
export function validateClusterOrNodeName(value: string): string | undefined {
  return /^[a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?$/.test(value)
    ? undefined
    : 'invalid format - value does not look like a valid node name';
}
