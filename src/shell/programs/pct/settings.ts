/** Options of `pct create` and `pct set`: the keys of pct.conf(5). */

import { newMacAddress } from '#simulator/guests/network-card.ts';
import { CONTAINER_CARD } from '#simulator/settings/guest-devices.ts';
import { isNetworkCard } from '#simulator/settings/guest-options.ts';
import { formatProperties, readProperties } from '#simulator/settings/property-string.ts';
import type { OptionDeclaration } from '../../pve-cli/declaration.ts';
import type { Process } from '../../types.ts';
import { type Additions, settingDeclarations } from '../guest/settings.ts';

type Settings = Readonly<Record<string, string>>;

const HELP: Additions = {
  arch: "CPU architecture of the container's operating system, such as amd64.",
  console: 'Give the container a console device, /dev/console.',
  cores: 'Number of CPU cores that the container may use.',
  cpulimit: 'Limit on CPU time, in cores: 0.5 is half a core, and 0 means unlimited.',
  cpuunits: 'CPU weight of the container, relative to other guests that compete for CPU time.',
  debug: 'Log more detail when the container starts.',
  description: "Free-text notes, shown in the container's summary in the web interface.",
  features: 'Advanced features that the container may use, such as nesting=1.',
  hostname: 'Host name of the container.',
  memory: 'Amount of RAM in MiB.',
  'mp[n]':
    'Mount point: vmdata:4,mp=/srv creates a 4 GiB volume; /srv/media,mp=/media mounts a host directory.',
  nameserver: "IP addresses of the container's DNS servers. The default is the node's setting.",
  'net[n]': 'Network device, such as name=eth0,bridge=vmbr0,ip=dhcp.',
  onboot: 'Start the container when its node boots.',
  ostype: 'Linux distribution in the container, such as debian.',
  protection: 'Prevent deletion of the container and its disks, and block changes to its disk settings.',
  rootfs: 'Storage and size in GiB of the root disk, such as vmdata:8.',
  searchdomain: "DNS search domains of the container. The default is the node's setting.",
  startup:
    'Start order and timing: order=1,up=30,down=60 starts this guest first, waits 30 s before the next and allows 60 s for shutdown.',
  swap: 'Amount of swap space in MiB.',
  tags: 'Tags for labelling the container, separated by semicolons.',
  unprivileged: 'Map root in the container to an unprivileged user on the node.',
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
