/** The cloud-init options of a VM. */
import type { GuestConfig } from '../../../simulator/guests/config.ts';
import { parseDeviceOptions } from '../../../simulator/guests/disks.ts';
import { hashOf } from '../../../simulator/os/shadow.ts';
import { readFile } from '../../files.ts';
import { enumValidator, type OptionDeclaration } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process } from '../../types.ts';

const TYPES = ['configdrive2', 'nocloud', 'opennebula'];
const BYTE = '(?:25[0-5]|2[0-4]\\d|1?\\d?\\d)';
const IPV4 = `${BYTE}(?:\\.${BYTE}){3}`;

/** The properties of `ipconfig[n]`, each with its pattern and the noun for its error message. */
const PARTS: Readonly<Record<string, { readonly form: RegExp; readonly noun: string }>> = {
  ip: {
    form: new RegExp(`^(?:dhcp|${IPV4}/(?:[89]|[12]\\d|3[0-2]))$`),
    noun: 'ipv4 network configuration',
  },
  gw: { form: new RegExp(`^${IPV4}$`), noun: 'IPv4 address' },
  ip6: { form: /^(?:auto|dhcp|[\da-f:]*:[\da-f:]*\/\d{1,3})$/i, noun: 'ipv6 network configuration' },
  gw6: { form: /^[\da-f:]*:[\da-f:]*$/i, noun: 'IPv6 address' },
};

function validateIpConfig(text: string, name: string): string | undefined {
  const parts = parseDeviceOptions(text);
  const problems = Object.entries(parts).flatMap(([key, value]) => {
    const part = Object.hasOwn(PARTS, key) ? PARTS[key] : undefined;
    if (part === undefined) {
      return [
        `${name}.${key}: property is not defined in schema and the schema does not allow additional properties`,
      ];
    }
    if (part.form.test(value)) return [];
    return [`${name}.${key}: invalid format - value does not look like a valid ${part.noun}`];
  });
  for (const [gateway, address] of [
    ['gw', 'ip'],
    ['gw6', 'ip6'],
  ] as const) {
    if (parts[gateway] !== undefined && parts[address] === undefined)
      problems.push(`${name}.${address}: missing property - '${gateway}' requires this property`);
  }
  return problems.length === 0 ? undefined : ['invalid format - format error', ...problems].join('\n');
}

const stringOption = (name: string, description: string): OptionDeclaration => ({
  name,
  type: 'string',
  description,
});

export const cloudInitOptions: readonly OptionDeclaration[] = [
  stringOption('cipassword', 'Password of the user.'),
  {
    ...stringOption('citype', 'How cloud-init is told.'),
    refuse: enumValidator(TYPES),
    candidates: () => TYPES,
  },
  { name: 'ciupgrade', since: '8', type: 'boolean', description: 'Upgrade the packages at the first boot.' },
  stringOption('ciuser', 'User that is made; what the image has when it is not given.'),
  {
    ...stringOption('ipconfig[n]', 'Address of a card: ip=192.0.2.50/24,gw=192.0.2.1 or ip=dhcp.'),
    highestNumber: 31,
    refuse: validateIpConfig,
  },
  stringOption('nameserver', 'Name servers; those of the node when it is not given.'),
  stringOption('searchdomain', 'Domains that names are looked for in.'),
  stringOption('sshkeys', 'File with public keys, one a line.'),
];

/**
 * Converts settings to their stored form: reads and encodes the `sshkeys` file and hashes `cipassword`.
 * @throws PveError if the key file cannot be read
 */
export function encodeCloudInitSettings(process: Process, settings: GuestConfig): GuestConfig {
  const { sshkeys, cipassword } = settings;
  const encoded = { ...settings };
  if (sshkeys !== undefined) {
    const file = readFile(process, sshkeys);
    if (!file.ok) return fail(`can't open '${sshkeys}' - No such file or directory`);
    encoded.sshkeys = encodeURIComponent(file.value);
  }
  if (cipassword !== undefined) {
    const salt = process.ctx.randomInt('guests.salt', 0, 0xffffffff).toString(16).padStart(8, '0');
    encoded.cipassword = hashOf(cipassword, salt);
  }
  return encoded;
}
