/** Options of `pct create` and `pct set`: the keys of pct.conf(5). */

import { parseDeviceOptions } from '../../../simulator/guests/disks.ts';
import { newMacAddress } from '../../../simulator/guests/network-card.ts';
import type { OptionDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import { propertyKeysValidator } from '../../pve-cli/property-string.ts';
import type { Process } from '../../types.ts';

type Settings = Readonly<Record<string, string>>;

function text(name: string, description: string, maxLength?: number): OptionDeclaration {
  return { name, type: 'string', description, ...(maxLength === undefined ? {} : { maxLength }) };
}

function number(name: string, minimum: number, description: string): OptionDeclaration {
  return { name, type: 'integer', minimum, description };
}

function flag(name: string, description: string): OptionDeclaration {
  return { name, type: 'boolean', description };
}

const MOUNT_PARTS = 'volume mp acl backup keepattrs mountoptions quota replicate ro shared size'.split(' ');
const NIC_PARTS =
  `name bridge firewall gw gw6 host-managed hwaddr ip ip6 link_down mtu rate tag trunks type`.split(' ');

/** Settings stored in the container's configuration file. */
export const SETTINGS: readonly OptionDeclaration[] = [
  text('arch', 'Architecture.'),
  number('cores', 1, 'Cores it may use.'),
  text('cpulimit', 'How much of the processors it may use.'),
  number('cpuunits', 0, 'Its weight beside other guests.'),
  flag('console', 'It has a console.'),
  flag('debug', 'Write down more of its start.'),
  text('description', 'Notes.', 8192),
  {
    ...text('features', 'Things it may do beside the usual ones: nesting=1.'),
    refuse: propertyKeysValidator(['force_rw_sys', 'fuse', 'keyctl', 'mknod', 'mount', 'nesting']),
  },
  text('hostname', 'Name of the container.', 255),
  number('memory', 16, 'Memory in MiB.'),
  text('nameserver', 'DNS servers.'),
  {
    ...text('mp[n]', 'A mount point: vmdata:4,mp=/srv or /srv/media,mp=/media.'),
    refuse: propertyKeysValidator(MOUNT_PARTS),
    highestNumber: 255,
  },
  {
    ...text('net[n]', 'A network card: name=eth0,bridge=vmbr0,ip=dhcp.'),
    refuse: propertyKeysValidator(NIC_PARTS),
    highestNumber: 31,
  },
  flag('onboot', 'Start it with its node.'),
  text('ostype', 'Kind of operating system.'),
  flag('protection', 'It cannot be destroyed.'),
  text('searchdomain', 'Domains in which names are looked up.'),
  text('startup', 'Its place in the order of starts.'),
  number('swap', 0, 'Swap in MiB.'),
  text('tags', 'Tags.'),
];

/** Settings that are recognised but not simulated. */
const UNSIMULATED = ['cmode', 'dev[n]', 'entrypoint', 'env', 'hookscript', 'timezone', 'tty', 'unused[n]'];
const UNSIMULATED_NAME = new RegExp(
  `^(?:${UNSIMULATED.map((name) => name.replace('[n]', '\\d+')).join('|')})$`,
);

export const unsimulatedSettings: readonly OptionDeclaration[] = UNSIMULATED.map((name) => ({
  ...text(name, 'Not simulated yet.'),
  ...(name.endsWith('[n]') ? { highestNumber: 255 } : {}),
}));

/** Throws a `PveError` if one of the settings is not simulated. */
export function rejectUnsimulatedSettings(settings: Settings): void {
  const name = Object.keys(settings).find((key) => UNSIMULATED_NAME.test(key));
  if (name !== undefined) fail(`pct --${name}: not simulated yet`);
}

/** Returns an error for each network interface without `name` and each mount point without `mp`. */
export function validateDevices({ text: given }: Parameters): readonly string[] {
  return Object.entries(given).flatMap(([key, value]) => {
    const needed = /^net\d+$/.test(key) ? 'name' : /^mp\d+$/.test(key) ? 'mp' : undefined;
    if (needed === undefined || parseDeviceOptions(value)[needed] !== undefined) return [];
    return `${key}: invalid format - format error\n${key}.${needed}: property is missing and it is not optional`;
  });
}

/**
 * Normalises a `net[n]` value: the name first, then the other properties sorted. Generates a MAC address if none is
 * given.
 */
function nicText({ ctx, host }: Pick<Process, 'ctx' | 'host'>, value: string): string {
  const { name, ...given } = parseDeviceOptions(value);
  const options: Settings = { hwaddr: given.hwaddr ?? newMacAddress(ctx, host), type: 'veth', ...given };
  const words = Object.keys(options).sort();
  return [`name=${name}`, ...words.map((word) => `${word}=${options[word]}`)].join(',');
}

/** Converts settings to the form stored in the configuration file. */
export function normaliseSettings(process: Pick<Process, 'ctx' | 'host'>, settings: Settings): Settings {
  const written = Object.entries(settings).map(([key, value]) => {
    if (/^net\d+$/.test(key)) return [key, nicText(process, value)];
    return [key, key === 'description' ? `${value}\n` : value];
  });
  return Object.fromEntries(written);
}
