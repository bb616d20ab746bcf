/** The cloud-init options of a VM. */
import type { GuestConfig } from '../../../simulator/guests/config.ts';
import { readOptions } from '../../../simulator/guests/disks.ts';
import { hashOf } from '../../../simulator/os/shadow.ts';
import { readFile } from '../../files.ts';
import { type OptionDeclaration, refuseUnlessIn } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/failure.ts';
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

function refuseBadAddress(text: string, name: string): string | undefined {
  const parts = readOptions(text);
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

const word = (name: string, description: string): OptionDeclaration => ({
  name,
  type: 'string',
  description,
});

export const cloudInitOptions: readonly OptionDeclaration[] = [
  word('cipassword', 'Password of the user.'),
  {
    ...word('citype', 'How cloud-init is told.'),
    refuse: refuseUnlessIn(TYPES),
    candidates: () => TYPES,
  },
  { name: 'ciupgrade', since: '8', type: 'boolean', description: 'Upgrade the packages at the first boot.' },
  word('ciuser', 'User that is made; what the image has when it is not given.'),
  {
    ...word('ipconfig[n]', 'Address of a card: ip=192.0.2.50/24,gw=192.0.2.1 or ip=dhcp.'),
    highestNumber: 31,
    refuse: refuseBadAddress,
  },
  word('nameserver', 'Name servers; those of the node when it is not given.'),
  word('searchdomain', 'Domains that names are looked for in.'),
  word('sshkeys', 'File with public keys, one a line.'),
];

/**
 * Converts settings to their stored form: reads and encodes the `sshkeys` file and hashes `cipassword`.
 * @throws Failure if the key file cannot be read
 */
export function keptSettings(process: Process, settings: GuestConfig): GuestConfig {
  const { sshkeys, cipassword } = settings;
  const kept = { ...settings };
  if (sshkeys !== undefined) {
    const file = readFile(process, sshkeys);
    if (!file.ok) return fail(`can't open '${sshkeys}' - No such file or directory`);
    kept.sshkeys = encodeURIComponent(file.value);
  }
  if (cipassword !== undefined) {
    const salt = process.ctx.randomInt('guests.salt', 0, 0xffffffff).toString(16).padStart(8, '0');
    kept.cipassword = hashOf(cipassword, salt);
  }
  return kept;
}
