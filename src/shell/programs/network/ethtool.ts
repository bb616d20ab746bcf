/** `ethtool`: link, speed, driver and offloads of a network interface. */
import { cardModel, findNic, parseOffloads, pciAddress } from '#simulator/hardware/network-card.ts';
import { kernelReleaseOf } from '#simulator/os/release.ts';
import { NotSimulated, partialNote, rejectIfListed } from '../../not-simulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import { UNSIMULATED } from '../system/unsimulated-options.ts';
import { wholeWords } from '../system/whole-words.ts';
import { type InterfaceView, interfacesOf } from './interfaces.ts';

const NO_DRIVER = 71;
const NO_DATA = 75;
const OFFLOADS = { tso: 'tcp-segmentation', gso: 'generic-segmentation', gro: 'generic-receive' };

function modeLines(isCard: boolean, speed: number): string[] {
  const modes = isCard
    ? [speed / 100, speed / 10, speed].map((mbit) => `${mbit}baseT/Full`)
    : ['Not reported'];
  const block = (adjective: string, verb: string) => [
    ...modes.map((mode, index) => (index === 0 ? `${adjective} link modes:` : '').padEnd(24) + mode),
    `${adjective} pause frame use: ${isCard ? 'Symmetric' : 'No'}`,
    `${verb} auto-negotiation: ${isCard ? 'Yes' : 'No'}`,
    `${adjective} FEC modes: Not reported`,
  ];
  return [
    `Supported ports: [ ${isCard ? 'TP' : ''} ]`,
    ...block('Supported', 'Supports'),
    ...block('Advertised', 'Advertised'),
  ];
}

function settingLines({ kind, hasCarrier, card }: InterfaceView): string[] {
  const link = `Link detected: ${hasCarrier ? 'yes' : 'no'}`;
  if (kind === 'loopback') return [link];
  const isCard = kind === 'card';
  return [
    ...modeLines(isCard, cardModel(card).speedMbit),
    `Speed: ${hasCarrier ? `${cardModel(card).speedMbit}Mb/s` : 'Unknown!'}`,
    `Duplex: ${hasCarrier && isCard ? 'Full' : 'Unknown! (255)'}`,
    `Auto-negotiation: ${isCard ? 'on' : 'off'}`,
    `Port: ${isCard ? 'Twisted Pair' : 'Other'}`,
    'PHYAD: 0',
    'Transceiver: internal',
    link,
  ];
}

function showDriver({ ctx: { world }, host, out, err }: Process, view: InterfaceView | undefined): number {
  if (!view || view.kind === 'loopback') {
    err(`Cannot get driver information: ${view ? 'Operation not supported' : 'No such device'}\n`);
    return NO_DRIVER;
  }
  const isCard = view.kind === 'card';
  const features = ['statistics', 'test', 'eeprom-access', 'register-dump', 'priv-flags'];
  const lines = [
    `driver: ${isCard ? cardModel(view.card).driver : 'bridge'}`,
    `version: ${isCard ? kernelReleaseOf(world.os[host]).release : '2.3'}`,
    `firmware-version: ${isCard ? '0x80000aee' : 'N/A'}`,
    'expansion-rom-version: ',
    `bus-info: ${isCard ? pciAddress(world, host, view.name) : 'N/A'}`,
    ...features.map((feature) => `supports-${feature}: ${isCard ? 'yes' : 'no'}`),
  ];
  out(`${lines.join('\n')}\n`);
  return 0;
}

/** Shows or sets offloads. The driver does not reset the card for these, so a hang goes on. */
function offloads({ ctx, host, args, out, err, session }: Process, isSetting: boolean): number {
  const [, name = '', ...words] = args;
  const nic = findNic(ctx.world, host, name);
  const changes = parseOffloads(words.join(' '));
  if (!nic || (isSetting ? !changes : words.length > 0)) throw new NotSimulated(args.join(' '));
  if (changes) nic.offloads = { ...nic.offloads, ...changes };
  else {
    out(`Features for ${name}:\n`);
    for (const [key, label] of Object.entries(OFFLOADS))
      out(`${label}-offload: ${nic.offloads?.[key] === false ? 'off' : 'on'}\n`);
    err(partialNote(session.readerLang));
  }
  return 0;
}

function run(process: Process): number {
  const [option = ''] = process.args;
  if (/^(-[kK]|--(show-)?(features|offload))$/.test(option))
    return offloads(process, !/^-k|show/.test(option));
  const wantsDriver = ['-i', '--driver'].includes(option);
  const [name, ...extra] = process.args.slice(wantsDriver ? 1 : 0);
  if (name === undefined || name.startsWith('-') || extra.length > 0) {
    if (name !== undefined) rejectIfListed(UNSIMULATED.ethtool, name);
    process.err('ethtool: bad command line argument(s)\nFor more information run ethtool -h\n');
    return 1;
  }
  const view = interfacesOf(process.ctx.world, process.host).find((each) => each.name === name);
  if (view?.kind === 'tap' || view?.kind === 'veth') throw new NotSimulated(name);
  if (wantsDriver) return showDriver(process, view);
  if (!view) {
    process.err('netlink error: no device matches name (offset 24)\nnetlink error: No such device\n');
    process.out('No data available\n');
    return NO_DATA;
  }
  process.out(`${[`Settings for ${name}:`, ...settingLines(view)].join('\n\t')}\n`);
  return 0;
}

export const ethtool: Program = {
  name: 'ethtool',
  directory: '/usr/sbin',
  availability: { role: 'pve' },
  summary: {
    de: 'Link, Tempo und Treiber einer Netzwerkkarte zeigen',
    en: "show a network card's link, speed and driver",
  },
  run: (process) => syncProgram(() => run(process)),
  complete: ({ ctx, host }) => wholeWords(interfacesOf(ctx.world, host).map(({ name }) => name)),
};
