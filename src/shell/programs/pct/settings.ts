/** Options of `pct create` and `pct set`: the keys of pct.conf(5). */

import { newMacAddress } from '../../../simulator/guests/network-card.ts';
import { CONTAINER_CARD } from '../../../simulator/settings/guest-devices.ts';
import { type CONTAINER_OPTIONS, isNetworkCard } from '../../../simulator/settings/guest-options.ts';
import { formatProperties, readProperties } from '../../../simulator/settings/property-string.ts';
import type { OptionDeclaration } from '../../pve-cli/declaration.ts';
import type { Process } from '../../types.ts';
import { type Additions, settingDeclarations } from '../guest/settings.ts';

type Settings = Readonly<Record<string, string>>;

const HELP: Additions<typeof CONTAINER_OPTIONS> = {
  arch: 'Architecture.',
  console: 'It has a console.',
  cores: 'Cores it may use.',
  cpulimit: 'How much of the processors it may use.',
  cpuunits: 'Its weight beside other guests.',
  debug: 'Write down more of its start.',
  description: 'Notes.',
  features: 'Things it may do beside the usual ones: nesting=1.',
  hostname: 'Name of the container.',
  memory: 'Memory in MiB.',
  'mp[n]': 'A mount point: vmdata:4,mp=/srv or /srv/media,mp=/media.',
  nameserver: 'DNS servers.',
  'net[n]': 'A network card: name=eth0,bridge=vmbr0,ip=dhcp.',
  onboot: 'Start it with its node.',
  ostype: 'Kind of operating system.',
  protection: 'It cannot be destroyed, and its disks cannot be changed.',
  rootfs: 'Where its files lie, and how many GiB they may take.',
  searchdomain: 'Domains in which names are looked up.',
  startup: 'Its place in the order of starts.',
  swap: 'Swap in MiB.',
  tags: 'Tags.',
  unprivileged: 'Its root is nobody on the host.',
};

/** A command's options: the container's settings and its `own`, which replace settings of the same name. */
export function containerOptions(
  command: 'create' | 'set',
  own: readonly OptionDeclaration[],
): OptionDeclaration[] {
  const settings = settingDeclarations('lxc', command, HELP);
  return [...settings.filter(({ name }) => !own.some((option) => option.name === name)), ...own];
}

/**
 * Normalises a `net[n]` value: the name first, then the other properties sorted. Generates a MAC address if none is
 * given.
 */
function nicText({ ctx, host }: Pick<Process, 'ctx' | 'host'>, value: string): string {
  const { name, ...given } = readProperties(value, CONTAINER_CARD.format);
  const options: Settings = { hwaddr: given.hwaddr ?? newMacAddress(ctx, host), type: 'veth', ...given };
  return formatProperties(options, `name=${name}`);
}

/** Converts settings to the form stored in the configuration file. */
export function normaliseSettings(process: Pick<Process, 'ctx' | 'host'>, settings: Settings): Settings {
  const written = Object.entries(settings).map(([key, value]) => {
    if (isNetworkCard(key)) return [key, nicText(process, value)];
    return [key, key === 'description' ? `${value}\n` : value];
  });
  return Object.fromEntries(written);
}
