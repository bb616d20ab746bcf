/** A node's system settings below `/nodes/{node}`: network, DNS, time, services, subscription and hosts. */
import type { World } from '#simulator/cluster.ts';
import { contentMd5, contentSha1 } from '#simulator/os/checksums.ts';
import { epochSecondsOf, timezoneOf, wallTime } from '#simulator/os/wall-clock.ts';
import { type InterfaceView, interfacesOf } from '../programs/network/interfaces.ts';
import { allUnits } from '../programs/systemd/unit-view.ts';
import { failParameter } from '../pve-cli/errors.ts';
import type { ApiObject } from './schema.ts';

function fileText(world: World, host: string, path: string): string {
  return world.os[host]?.files[path]?.content ?? '';
}

interface Stanza {
  readonly name: string;
  readonly method: string;
  /** The stanza's options, with underscores for hyphens: `bridge-ports` becomes `bridge_ports`. */
  readonly options: Readonly<Record<string, string>>;
}

/** The IPv4 `iface` stanzas of `/etc/network/interfaces` in their order. */
function stanzasOf(text: string): readonly Stanza[] {
  return text.split(/^(?=\s*(?:iface|auto|allow-\w+|source|mapping)\s)/m).flatMap((block) => {
    const [first = '', ...lines] = block.split('\n');
    const [, name, method] = /^\s*iface\s+(\S+)\s+inet\s+(\S+)/.exec(first) ?? [];
    if (name === undefined || method === undefined) return [];
    const options = lines.flatMap((line) => {
      const [, key, value] = /^\s*([\w-]+)\s+(.*)$/.exec(line.trimEnd()) ?? [];
      return key === undefined ? [] : [[key.replaceAll('-', '_'), value]];
    });
    return [{ name, method, options: Object.fromEntries(options) }];
  });
}

function typeOf({ name, options }: Stanza, view: InterfaceView | undefined): string {
  if (options.bridge_ports !== undefined) return 'bridge';
  if (options.bond_slaves !== undefined || options.slaves !== undefined) return 'bond';
  if (/\.\d+$/.test(name) || options.vlan_raw_device !== undefined) return 'vlan';
  return view?.kind === 'card' || /^(?:eth|en|wl)/.test(name) ? 'eth' : 'unknown';
}

function addressOf({ address, netmask, gateway }: Stanza['options']): ApiObject {
  if (address === undefined) return {};
  const [own = '', length = netmask ?? '24'] = address.split('/');
  return {
    address: own,
    netmask: length,
    cidr: `${own}/${length}`,
    ...(gateway === undefined ? {} : { gateway }),
  };
}

/** `/nodes/{node}/network`: the configured interfaces, plus NICs without a stanza. */
export function networkRows(world: World, host: string, wanted?: string): readonly ApiObject[] {
  const text = fileText(world, host, '/etc/network/interfaces');
  const started = [...text.matchAll(/^\s*auto\s+(.*)$/gm)].flatMap(([, names = '']) => names.split(/\s+/));
  const views = interfacesOf(world, host);
  const stanzas = stanzasOf(text);
  const named = new Set(stanzas.map(({ name }) => name));
  const unconfigured = views
    .filter(({ kind, name }) => kind === 'card' && !named.has(name))
    .map(({ name }) => ({ name, method: 'manual', options: {} }));
  const rows = [...stanzas, ...unconfigured].map((stanza, at): ApiObject => {
    const { name, method, options } = stanza;
    const view = views.find((one) => one.name === name);
    const bridge = Object.entries(options).filter(([key]) => /^(?:bridge|bond)_/.test(key));
    return {
      ...(view?.isUp ? { active: 1 } : {}),
      ...(started.includes(name) ? { autostart: 1 } : {}),
      ...(view?.kind === 'card' ? { exists: 1 } : {}),
      ...Object.fromEntries(bridge),
      ...addressOf(options),
      families: ['inet'],
      iface: name,
      method,
      method6: 'manual',
      // Priority 1 is reserved for the loopback interface.
      priority: at + 2,
      type: typeOf(stanza, view),
    };
  });
  const isWanted = ({ iface, type }: ApiObject) =>
    iface !== 'lo' && (wanted === undefined || type === wanted.replace(/^any_/, ''));
  return rows.filter(isWanted);
}

/** Returns the name servers and search domain (`/nodes/{node}/dns`). */
export function dnsOf(world: World, host: string): ApiObject {
  const text = fileText(world, host, '/etc/resolv.conf');
  const search = /^\s*search\s+(\S+)/m.exec(text)?.[1];
  const servers = [...text.matchAll(/^\s*nameserver\s+(\S+)/gm)].slice(0, 3);
  return {
    ...Object.fromEntries(servers.map(([, address], at) => [`dns${at + 1}`, address])),
    ...(search === undefined ? {} : { search }),
  };
}

/**
 * Returns the node's time and time zone (`/nodes/{node}/time`). `localtime` is the epoch time plus the time zone
 * offset.
 */
export function timeOf(world: World, host: string): ApiObject {
  const { nowMs } = world.kernel;
  const time = epochSecondsOf(world, nowMs);
  const localtime = time + wallTime(world, host, nowMs).offsetMinutes * 60;
  return { localtime, time, timezone: timezoneOf(world, host) };
}

/** The units that Proxmox VE lists as a node's services. */
const SERVICES =
  /^(?:pve(?:proxy|daemon|statd|scheduler|-cluster|-firewall|-ha-crm|-ha-lrm)|spiceproxy|corosync|ssh|cron|chrony|systemd-journald)$/;

/** Lists the node's services (`/nodes/{node}/services`). */
export function serviceRows(world: World, host: string): readonly ApiObject[] {
  return allUnits(world, host)
    .filter(({ unit }) => SERVICES.test(unit))
    .map(({ unit, state, sub, file }) => {
      const name = unit === 'ssh' ? 'sshd' : unit;
      return {
        'active-state': state.active,
        desc: state.description,
        name,
        service: name,
        state: sub,
        'unit-state': file,
      };
    });
}

/** Returns one service's state (`/nodes/{node}/services/{service}/state`). */
export function serviceState(world: World, host: string, service: string): ApiObject {
  const row = serviceRows(world, host).find(({ name }) => name === service);
  return row ?? failParameter('service', `value '${service}' does not have a value in the enumeration`);
}

/** Returns the subscription status (`/nodes/{node}/subscription`). Simulated nodes have no subscription. */
export function subscriptionOf(world: World, host: string): ApiObject {
  return {
    message: 'There is no subscription key',
    serverid: contentMd5(fileText(world, host, '/etc/ssh/ssh_host_rsa_key.pub')).toUpperCase(),
    status: 'notfound',
    url: 'https://www.proxmox.com/en/proxmox-virtual-environment/pricing',
  };
}

/** Returns /etc/hosts and its digest (`/nodes/{node}/hosts`). */
export function hostsFile(world: World, host: string): ApiObject {
  const data = fileText(world, host, '/etc/hosts');
  return { data, digest: contentSha1(data) };
}
