/** Generates cloud-init data from the settings of a VM and its host (`PVE::QemuServer::Cloudinit`). */
import { contentSha1 } from '../os/checksums.ts';
import type { OsHost } from '../os/types.ts';
import { isNetworkCard } from '../settings/guest-options.ts';
import { readProperties } from '../settings/property-string.ts';
import type { GuestConfig } from './config-text.ts';
import { type GuestDisk, guestDisks } from './disks.ts';
import type { Vmid } from './types.ts';

/** The VM's cloud-init drive, if it has one. */
export function cloudInitDrive(config: GuestConfig): GuestDisk | undefined {
  return guestDisks(config).find(({ volume }) => /[:/]vm-\d+-cloudinit(?:\.|$)/.test(volume));
}

function userData(config: GuestConfig, vmid: Vmid): string {
  const { name = `VM${vmid}`, ciuser, cipassword, sshkeys, searchdomain, ciupgrade = '1' } = config;
  const isFull = name.includes('.') || searchdomain === undefined;
  const keys = decodeURIComponent(sshkeys ?? '')
    .split('\n')
    .filter((key) => key.trim() !== '');
  return [
    '#cloud-config',
    `hostname: ${name.replace(/\..*/, '')}`,
    'manage_etc_hosts: true',
    `fqdn: ${isFull ? name : `${name}.${searchdomain}`}`,
    ...(ciuser === undefined ? [] : [`user: ${ciuser}`]),
    ...(ciuser === 'root' ? ['disable_root: False'] : []),
    ...(cipassword === undefined ? [] : [`password: ${cipassword}`]),
    ...(sshkeys === undefined ? [] : ['ssh_authorized_keys:', ...keys.map((key) => `  - ${key}`)]),
    'chpasswd:',
    '  expire: False',
    ...(ciuser === 'root' ? [] : ['users:', '  - default']),
    ...(ciupgrade === '0' ? [] : ['package_upgrade: true']),
    '',
  ].join('\n');
}

/** Converts a prefix length to a netmask: `24` → `255.255.255.0`. */
function maskOf(bits: number): string {
  return [0, 8, 16, 24].map((from) => 256 - 2 ** (8 - Math.min(8, Math.max(0, bits - from)))).join('.');
}

/** The YAML lines for one network card, with its IPv4 and IPv6 subnets. */
function cardLines(number: string, card: string, settings: string): readonly string[] {
  const [, mac = ''] = /=([0-9A-F:]{17})/i.exec(card) ?? [];
  const { ip, gw, ip6, gw6 } = readProperties(settings);
  const [address, bits] = (ip ?? '').split('/');
  const gateway = (to: string | undefined) => (to === undefined ? [] : [`        gateway: '${to}'`]);
  const four =
    ip === 'dhcp'
      ? ['      - type: dhcp4']
      : [
          '      - type: static',
          `        address: '${address}'`,
          `        netmask: '${maskOf(Number(bits))}'`,
          ...gateway(gw),
        ];
  const automatic = ip6 === 'dhcp' ? 'dhcp6' : ip6 === 'auto' ? 'ipv6_slaac' : undefined;
  const six = automatic
    ? [`      - type: ${automatic}`]
    : ['      - type: static6', `        address: '${ip6}'`, ...gateway(gw6)];
  return [
    '    - type: physical',
    `      name: eth${number}`,
    `      mac_address: '${mac.toLowerCase()}'`,
    '      subnets:',
    ...(ip === undefined ? [] : four),
    ...(ip6 === undefined ? [] : six),
  ];
}

/** Builds the network configuration. Name servers and search domains default to those of the host. */
function networkData(os: OsHost | undefined, config: GuestConfig): string {
  const text = os?.files['/etc/resolv.conf']?.content ?? '';
  const servers =
    config.nameserver?.split(/\s+/) ?? [...text.matchAll(/^nameserver\s+(\S+)/gm)].map(([, one]) => one);
  const domains = (config.searchdomain ?? /^search\s+(.*)$/m.exec(text)?.[1] ?? '').split(/\s+/);
  const items = (title: string, values: readonly (string | undefined)[]) =>
    values.some(Boolean) ? [`      ${title}:`, ...values.map((value) => `      - '${value}'`)] : [];
  const cards = Object.keys(config).filter(isNetworkCard).sort();
  return [
    'version: 1',
    'config:',
    ...cards.flatMap((key) => {
      const number = key.slice(3);
      const settings = config[`ipconfig${number}`];
      return settings === undefined ? [] : cardLines(number, config[key] ?? '', settings);
    }),
    '    - type: nameserver',
    ...items('address', servers),
    ...items('search', domains),
    '',
  ].join('\n');
}

/** The VM's cloud-init format. Windows defaults to `configdrive2`, others to `nocloud`. */
export function cloudInitFormat({ citype, ostype = '' }: GuestConfig): string {
  return citype ?? (/^w/.test(ostype) ? 'configdrive2' : 'nocloud');
}

interface CloudInitData {
  readonly user: string;
  readonly network: string;
  readonly meta: string;
}

/** The cloud-init files in the `nocloud` format. */
export function cloudInitData(os: OsHost | undefined, config: GuestConfig, vmid: Vmid): CloudInitData {
  const [user, network] = [userData(config, vmid), networkData(os, config)];
  return { user, network, meta: `instance-id: ${contentSha1(user + network)}\n` };
}
