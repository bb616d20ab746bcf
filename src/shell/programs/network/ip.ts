/** `ip`: addresses, links, routes and neighbours of a host. */

import { setNicUp } from '#simulator/hardware/power.ts';
import { NotSimulated, rejectIfListed } from '../../not-simulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { ContainerView, Process, Program } from '../../types.ts';
import { UNSIMULATED } from '../system/unsimulated-options.ts';
import { wholeWords } from '../system/whole-words.ts';
import { networkAddress } from './address.ts';
import { cardsOf, guestInterfaces } from './guest-interfaces.ts';
import { type AddressedView, interfacesOf } from './interfaces.ts';
import { statisticsBlock } from './ip-statistics.ts';
import { addressBlock, briefAddressLine, briefLinkLine, type Family, linkBlock } from './ip-text.ts';
import { checkReachability, defaultGateway, outgoingNic } from './reach.ts';

const USAGE = `Usage: ip [ OPTIONS ] OBJECT { COMMAND | help }
where  OBJECT := { address | link | neighbour | route }
       OPTIONS := { -4 | -6 | -br[ief] | -c[olor] | -s[tatistics] }
`;

const OBJECTS = ['address', 'link', 'neighbour', 'neighbor', 'route'] as const;
type IpObject = (typeof OBJECTS)[number];

interface IpOptions {
  readonly isBrief: boolean;
  readonly family: Family;
  /** How often `-s` was given. */
  readonly statistics: number;
}

/**
 * Resolves an abbreviated object name. `ip` accepts any prefix; if several names match, the first in its built-in
 * order wins.
 */
function findObject(word: string): IpObject | undefined {
  return OBJECTS.find((object) => object.startsWith(word));
}

function readOptions(args: readonly string[]): {
  options: IpOptions;
  rest: readonly string[];
  unknown?: string;
} {
  let isBrief = false;
  let family: Family = 'all';
  let statistics = 0;
  let at = 0;
  for (; args[at]?.startsWith('-'); at++) {
    const word = (args[at] ?? '').replace(/^--?/, '');
    if (word === '4') family = 'inet';
    else if (word === '6') family = 'inet6';
    else if (word.length > 1 && 'brief'.startsWith(word)) isBrief = true;
    else if (word !== '' && ['stats', 'statistics'].some((name) => name.startsWith(word))) statistics++;
    else if (!/^c(olor)?(=\w+)?$/.test(word)) {
      return { options: { isBrief, family, statistics }, rest: [], unknown: args[at] ?? '' };
    }
  }
  return { options: { isBrief, family, statistics }, rest: args.slice(at) };
}

/** `show` and `list`, and their abbreviations. */
const SHOW = /^(?:s|sh|sho|show|l|li|lis|list|ls|lst)$/;

/** Returns the device named in `show [dev] X`, or undefined if all devices are to be shown. */
function readDevice(words: readonly string[]): string | undefined {
  const [first, second] = SHOW.test(words[0] ?? '') ? words.slice(1) : words;
  return first === 'dev' ? second : first;
}

const CHANGES = ['add', 'delete', 'set', 'flush', 'change', 'replace', 'append', 'get', 'save', 'restore'];

function showInterfaces(
  process: Process,
  words: readonly string[],
  render: (view: AddressedView) => string,
): number {
  const device = readDevice(words);
  const { ctx, host, container } = process;
  const views = container ? guestInterfaces(ctx.world, host, container) : interfacesOf(ctx.world, host);
  const shown = device === undefined ? views : views.filter((view) => view.name === device);
  if (device !== undefined && shown.length === 0) {
    rejectIfListed('dynamic group help label master permanent primary scope to type up vrf', device);
    process.err(`Device "${device}" does not exist.\n`);
    return 1;
  }
  for (const view of shown) process.out(render(view));
  return 0;
}

/** Prints a guest's default route, then the routes to its networks. */
function showGuestRoutes({ ctx: { world }, host, out }: Process, guest: ContainerView): number {
  const cards = cardsOf(world, host, guest);
  const exit = cards.find(({ gateway }) => gateway !== undefined);
  if (exit) out(`default via ${exit.gateway} dev ${exit.name} proto static \n`);
  for (const { name, address, prefixLength } of cards) {
    if (address === undefined) continue;
    const network = `${networkAddress({ address, prefixLength })}/${prefixLength}`;
    out(`${network} dev ${name} proto kernel scope link src ${address} \n`);
  }
  return 0;
}

function showRoutes(process: Process): number {
  if (process.container) return showGuestRoutes(process, process.container);
  const { world } = process.ctx;
  const views = interfacesOf(world, process.host);
  const gateway = defaultGateway(world, process.host);
  const exit = gateway === undefined ? undefined : outgoingNic(world, process.host, gateway);
  const rows = views.flatMap((view) => {
    if (!view.nic || !view.isUp) return [];
    const down = view.hasCarrier ? '' : 'linkdown ';
    const { address, prefixLength } = view.nic;
    const own = `${networkAddress(view.nic)}/${prefixLength} dev ${view.name} proto kernel scope link src ${address} ${down}\n`;
    return view.nic === exit
      ? [`default via ${gateway} dev ${view.name} proto kernel onlink ${down}\n`, own]
      : [own];
  });
  for (const row of rows.sort((a, b) => Number(b.startsWith('default')) - Number(a.startsWith('default')))) {
    process.out(row);
  }
  return 0;
}

/** Lists every other host on the same networks as REACHABLE or FAILED. */
function showNeighbours(process: Process): number {
  const { world } = process.ctx;
  for (const view of interfacesOf(world, process.host)) {
    const { nic } = view;
    if (!nic) continue;
    for (const other of Object.values(world.hardware.hosts)) {
      for (const peer of other.nics.filter(({ address }) => address !== '')) {
        if (other.name === process.host || peer.network !== nic.network) continue;
        const isThere = checkReachability(world, process.host, peer.address, nic).kind === 'answers';
        const state = isThere ? `lladdr ${peer.mac.toLowerCase()} REACHABLE ` : 'FAILED ';
        process.out(`${peer.address} dev ${view.name} ${state}\n`);
      }
    }
  }
  return 0;
}

/** `ip link set [dev] NAME up|down`. Taking a card down affects every service that uses it, including corosync. */
function setLink(process: Process, words: readonly string[]): number {
  const [name, ...actions] = words[0] === 'dev' ? words.slice(1) : words;
  const { ctx, host } = process;
  if (name === undefined) {
    process.err('Not enough information: "dev" argument is required.\n');
    return 255;
  }
  const view = interfacesOf(ctx.world, host).find((each) => each.name === name);
  if (!view) {
    process.err(`Cannot find device "${name}"\n`);
    return 1;
  }
  const unknown = actions.find((action) => action !== 'up' && action !== 'down');
  if (unknown !== undefined) {
    rejectIfListed(
      'address alias allmulticast arp broadcast group master mtu multicast name netns nomaster promisc txqueuelen type vf',
      unknown,
    );
    process.err(`Error: either "dev" is duplicate, or "${unknown}" is a garbage.\n`);
    return 255;
  }
  const { card } = view;
  // A bridge shares its state with its card here, but a real one does not reset a card that hangs.
  if (!card || (view.kind === 'bridge' && card.isHung)) throw new NotSimulated(`link set ${name}`);
  for (const action of actions) setNicUp(ctx, host, card.name, action === 'up');
  return 0;
}

function perform(process: Process, object: IpObject, words: readonly string[], options: IpOptions): number {
  const { isBrief, family, statistics } = options;
  const { container, ctx, host } = process;
  const [verb = ''] = words;
  // For a link, `s` means `set`, not `show`.
  const isChange = verb !== '' && (!SHOW.test(verb) || object === 'link');
  const change = isChange ? CHANGES.find((name) => name.startsWith(verb)) : undefined;
  if (object === 'link' && change === 'set' && !container) return setLink(process, words.slice(1));
  if (change) throw new NotSimulated(`${object} ${change}`);
  if (statistics > 0 && (container || !['address', 'link'].includes(object)))
    throw new NotSimulated(`-s ${object}`);
  if (object !== 'address' && object !== 'link') {
    const selectors = words.filter((word, index) => index > 0 || !SHOW.test(word));
    if (family === 'inet6') throw new NotSimulated(`-6 ${object}`);
    if (selectors.length > 0) throw new NotSimulated(`${object} ${selectors.join(' ')}`);
  }
  const counted = ({ name }: AddressedView, block: string) =>
    statistics > 0 && block !== '' ? block + statisticsBlock(ctx.world, host, name, statistics > 1) : block;
  switch (object) {
    case 'address':
      return showInterfaces(process, words, (view) =>
        isBrief ? briefAddressLine(view, family) : counted(view, addressBlock(view, family)),
      );
    case 'link':
      return showInterfaces(process, words, (view) =>
        isBrief ? briefLinkLine(view) : counted(view, linkBlock(view)),
      );
    case 'route':
      return showRoutes(process);
    case 'neighbour':
    case 'neighbor':
      return container ? 0 : showNeighbours(process);
  }
}

function runIp(process: Process): number {
  const { options, rest, unknown } = readOptions(process.args);
  const [word, ...words] = rest;
  if (unknown !== undefined) {
    rejectIfListed(UNSIMULATED.ip, unknown.replace(/^--/, '-'));
    process.err(`Option "${unknown}" is unknown, try "ip -help".\n`);
    return 255;
  }
  if (word === undefined || word === 'help') {
    process.err(USAGE);
    return 255;
  }
  const object = findObject(word);
  if (object) return perform(process, object, words, options);
  rejectIfListed(UNSIMULATED.ip, word);
  process.err(`Object "${word}" is unknown, try "ip help".\n`);
  return 1;
}

export const ip: Program = {
  name: 'ip',
  directory: '/usr/sbin',
  summary: {
    de: 'Adressen, Netzwerkschnittstellen und Routen zeigen',
    en: 'show addresses, network interfaces and routes',
  },
  run: (process) => syncProgram(() => runIp(process)),
  complete: (process, words) => completeIp(process, words),
};

function completeIp(process: Pick<Process, 'ctx' | 'host'>, words: readonly string[]) {
  const names = interfacesOf(process.ctx.world, process.host).map((view) => view.name);
  const choices =
    words.length <= 2
      ? OBJECTS
      : words.at(-2) === 'dev'
        ? names
        : [
            ...(words[1]?.startsWith('l') && words.includes('set') ? ['up', 'down'] : ['show', 'set']),
            'dev',
            ...names,
          ];
  return wholeWords(choices);
}
