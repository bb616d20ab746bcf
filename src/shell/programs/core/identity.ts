/** User and host information: `id`, `whoami`, `uname`, `hostname`, `uptime`, `nproc`. */

import { guestConfig } from '#simulator/guests/config.ts';
import { guestCards } from '#simulator/guests/guest-addresses.ts';
import { runningGuest } from '#simulator/guests/lifecycle.ts';
import { PROCESSORS } from '#simulator/hardware/processors.ts';
import { hostsAddresses } from '#simulator/os/network/names.ts';
import { kernelReleaseOf } from '#simulator/os/release.ts';
import { hostnameOf } from '../../container.ts';
import { readFile } from '../../files.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { isRequestSession } from '../../requests.ts';
import type { Process, Program } from '../../types.ts';
import { formatDate } from './dates.ts';
import { extraOperand, GnuError, quoted, syncGnuProgram } from './gnu.ts';

export const whoami = syncGnuProgram(
  {
    name: 'whoami',
    synopsis: '',
    summary: { de: 'eigenen Benutzernamen ausgeben', en: 'print your user name' },
  },
  (process, options) => {
    if (options.operands[0] !== undefined) throw extraOperand('whoami', options.operands[0]);
    process.out('root\n');
    return 0;
  },
);

export const id = syncGnuProgram(
  {
    name: 'id',
    synopsis: '[OPTION]... [USER]...',
    summary: { de: 'Benutzer- und Gruppen-IDs zeigen', en: 'print user and group IDs' },
    options: ['-g/--group', '-G/--groups', '-n/--name', '-u/--user'],
  },
  (process, options) => {
    const [user = 'root'] = options.operands;
    if (user !== 'root' && user !== '0') {
      const passwd = readFile(process, '/etc/passwd');
      const isKnown = passwd.ok && passwd.value.split('\n').some((line) => line.startsWith(`${user}:`));
      throw isKnown ? new NotSimulated(user) : new GnuError(`${quoted(user)}: no such user`);
    }
    const isShort = options.has('user') || options.has('group') || options.has('groups');
    process.out(
      isShort ? `${options.has('name') ? 'root' : '0'}\n` : 'uid=0(root) gid=0(root) groups=0(root)\n',
    );
    return 0;
  },
);

export const uname = syncGnuProgram(
  {
    name: 'uname',
    synopsis: '[OPTION]...',
    summary: { de: 'Angaben zum Kernel ausgeben', en: 'print kernel information' },
    options: [
      '-a/--all',
      '-s/--kernel-name',
      '-n/--nodename',
      '-r/--kernel-release',
      '-v/--kernel-version',
      '-m/--machine',
      '-p/--processor',
      '-i/--hardware-platform',
      '-o/--operating-system',
    ],
  },
  (process, options) => {
    if (options.operands[0] !== undefined) throw extraOperand('uname', options.operands[0]);
    const kernel = kernelReleaseOf(process.container?.isVm ? undefined : process.ctx.world.os[process.host]);
    const parts = [
      ['kernel-name', 'Linux'],
      ['nodename', hostnameOf(process.ctx, process)],
      ['kernel-release', kernel.release],
      ['kernel-version', kernel.version],
      ['machine', 'x86_64'],
      ['operating-system', 'GNU/Linux'],
    ] as const;
    const chosen = parts
      .filter(([name]) => options.has('all') || options.has(name))
      .map(([, value]) => value);
    const unknown = options.has('processor') || options.has('hardware-platform') ? ['unknown'] : [];
    const shown = [...chosen, ...(options.has('all') ? [] : unknown)];
    process.out(`${shown.length > 0 ? shown.join(' ') : 'Linux'}\n`);
    return 0;
  },
);

/** Whether `name` is a valid host name. */
export function isHostName(name: string): boolean {
  return /^[a-z0-9]([a-z0-9.-]{0,62}[a-z0-9])?$/i.test(name);
}

/** The name with its domain, from /etc/hosts. */
function fullName(process: Process, name: string): string {
  const hosts = readFile(process, '/etc/hosts');
  const entries = (hosts.ok ? hosts.value : '').split('\n').map((line) => line.trim().split(/\s+/).slice(1));
  return entries.find((names) => names.includes(name))?.[0] ?? name;
}

/** Sets the host name until the next boot. */
function setHostname(process: Process, name: string): number {
  if (!isHostName(name)) throw new GnuError('the specified hostname is invalid');
  if (process.container) throw new NotSimulated('NAME in a container');
  const os = process.ctx.world.os[process.host];
  if (os) os.hostname = name;
  return 0;
}

function resolvedAddresses({ ctx, host }: Process, name: string): string {
  const addresses = hostsAddresses(ctx.world, host, name);
  if (addresses.length === 0) throw new GnuError('Name or service not known');
  return addresses.join(' ');
}

/** The IP addresses of the host or guest in which the process runs. */
function addressesOf({ ctx: { world }, host, container }: Process): readonly string[] {
  const cards = container
    ? guestCards(world, host, { vmid: container.vmid, type: container.isVm ? 'qemu' : 'lxc' })
    : (world.hardware.hosts[host]?.nics ?? []);
  return cards.flatMap(({ address }) => address || []);
}

/** Returns the number of processors of the host or guest. A container has all of its host's unless `cores` is set. */
function processorsOf({ ctx: { world }, host, container }: Process): number {
  if (!container) return PROCESSORS;
  const type = container.isVm ? 'qemu' : 'lxc';
  const { cores, sockets = '1' } = guestConfig(world, host, type, container.vmid) ?? {};
  return cores === undefined && !container.isVm ? PROCESSORS : Number(cores ?? 1) * Number(sockets);
}

export const hostname: Program = syncGnuProgram(
  {
    name: 'hostname',
    synopsis: '[OPTION]... [NAME]',
    summary: { de: 'Namen des Hosts ausgeben oder setzen', en: "print or set the host's name" },
    options: [
      '-a/--alias',
      '-d/--domain',
      '-f/--fqdn',
      '-i/--ip-address',
      '-I/--all-ip-addresses',
      '-s/--short',
      '--long',
    ],
  },
  (process, options) => {
    const name = hostnameOf(process.ctx, process);
    const addresses = addressesOf(process);
    const [wanted] = options.operands;
    if (wanted !== undefined) return setHostname(process, wanted);
    const full = fullName(process, name);
    if (options.has('all-ip-addresses')) process.out(`${addresses.join(' ')} \n`);
    else if (options.has('ip-address'))
      process.out(
        `${process.container ? (addresses[0] ?? '127.0.0.1') : resolvedAddresses(process, name)}\n`,
      );
    else if (options.has('fqdn') || options.has('long')) process.out(`${full}\n`);
    else if (options.has('domain'))
      process.out(`${full.includes('.') ? full.slice(full.indexOf('.') + 1) : ''}\n`);
    else process.out(`${name}\n`);
    return 0;
  },
);

/** Formats an uptime as procps does after the word "up", e.g. `1:05`, `5 min` or `2 days, 3:04`. */
function uptimeText(ms: number): string {
  const minutes = Math.floor(ms / 60_000);
  const [days, hours, rest] = [Math.floor(minutes / 1440), Math.floor(minutes / 60) % 24, minutes % 60];
  const dayText = days > 0 ? `${days} day${days === 1 ? '' : 's'}, ` : '';
  return (
    dayText + (hours > 0 ? `${String(hours).padStart(2)}:${String(rest).padStart(2, '0')}` : `${rest} min`)
  );
}

function prettyUptime(ms: number): string {
  const minutes = Math.floor(ms / 60_000);
  const parts = [
    [Math.floor(minutes / 1440), 'day'],
    [Math.floor(minutes / 60) % 24, 'hour'],
    [minutes % 60, 'minute'],
  ] as const;
  const shown = parts
    .filter(([count]) => count > 0)
    .map(([count, unit]) => `${count} ${unit}${count === 1 ? '' : 's'}`);
  return `up ${shown.length > 0 ? shown.join(', ') : '0 minutes'}`;
}

/** The time at which the host or container started. */
function upSinceOf({ ctx: { world, nowMs }, host, container }: Process): number {
  const guest = container && runningGuest(world, host, container.vmid);
  return (guest ? guest.startedAtMs : world.os[host]?.upSinceMs) ?? nowMs;
}

/** The output of `uptime`, which is also the first line of `w`. */
export function uptimeLine(process: Process): string {
  const { nowMs, startEpochMs } = process.ctx.world.kernel;
  const upSinceMs = upSinceOf(process);
  const users = Object.values(process.ctx.world.shell.sessions).filter(
    (session) =>
      !process.container &&
      session.mode !== 'closed' &&
      !session.isUnused &&
      session.host === process.host &&
      !isRequestSession(session.id),
  ).length;
  const clock = formatDate(process, startEpochMs + nowMs, '%T');
  const noun = users === 1 ? 'user' : 'users';
  return ` ${clock} up ${uptimeText(nowMs - upSinceMs)},  ${users} ${noun},  load average: 0.08, 0.03, 0.01\n`;
}

export const uptime = syncGnuProgram(
  {
    name: 'uptime',
    synopsis: '[OPTION]...',
    summary: { de: 'zeigen, wie lange der Host schon läuft', en: 'show how long the host has been running' },
    options: ['-p/--pretty', '-s/--since'],
  },
  (process, options) => {
    const { nowMs, startEpochMs } = process.ctx.world.kernel;
    const upSinceMs = upSinceOf(process);
    if (options.has('pretty')) process.out(`${prettyUptime(nowMs - upSinceMs)}\n`);
    else if (options.has('since')) process.out(`${formatDate(process, startEpochMs + upSinceMs, '%F %T')}\n`);
    else process.out(uptimeLine(process));
    return 0;
  },
);

export const nproc = syncGnuProgram(
  {
    name: 'nproc',
    synopsis: '[OPTION]...',
    summary: { de: 'die Zahl der Prozessoren ausgeben', en: 'print the number of processors' },
    options: ['--all', '--ignore='],
  },
  (process) => {
    process.out(`${processorsOf(process)}\n`);
    return 0;
  },
);
