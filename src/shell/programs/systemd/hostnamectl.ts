/** `hostnamectl`: shows and sets the host name, and shows system information (systemd 257). */
import { kernelReleaseOf } from '#simulator/os/release.ts';
import { readFile, writeFile } from '../../files.ts';
import { rejectIfListed } from '../../not-simulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import { isHostName } from '../core/identity.ts';
import { parseOptions } from '../options.ts';
import { UNSIMULATED } from '../system/unsimulated-options.ts';
import { bootId } from './journal-select.ts';

const LABEL_WIDTH = 16;

function firstLine(process: Process, path: string): string {
  const file = readFile(process, path);
  return file.ok ? (file.value.split('\n')[0] ?? '') : '';
}

function status(process: Process): number {
  const { ctx, host } = process;
  const os = ctx.world.os[host];
  const configured = firstLine(process, '/etc/hostname');
  const system = readFile(process, '/etc/os-release');
  const [, name = ''] = /^PRETTY_NAME="(.*)"$/m.exec(system.ok ? system.value : '') ?? [];
  const rows = [
    ['Static hostname', configured],
    ...(os && os.hostname !== configured ? [['Transient hostname', os.hostname]] : []),
    ['Icon name', 'computer-server'],
    ['Chassis', 'server 🖳'],
    ['Machine ID', firstLine(process, '/etc/machine-id')],
    ['Boot ID', bootId(host, os?.bootCount ?? 1)],
    ['Operating System', name],
    ['Kernel', `Linux ${kernelReleaseOf(os).release}`],
    ['Architecture', 'x86-64'],
  ];
  const width = Math.max(LABEL_WIDTH, ...rows.map(([label = '']) => label.length));
  process.out(rows.map(([label = '', value = '']) => `${label.padStart(width)}: ${value}\n`).join(''));
  return 0;
}

/** Sets both the current and the persistent host name. */
function rename(process: Process, name: string): number {
  const os = process.ctx.world.os[process.host];
  if (!os || !isHostName(name)) {
    process.err(`Could not set static hostname: Invalid static hostname '${name}'\n`);
    return 1;
  }
  os.hostname = name;
  writeFile(process, '/etc/hostname', `${name}\n`);
  return 0;
}

function runHostnamectl(process: Process): number {
  const parsed = parseOptions([], process.args, { missing: UNSIMULATED.hostnamectl });
  if (!parsed.ok) {
    process.err(`hostnamectl: ${parsed.message}\n`);
    return 1;
  }
  const [verb = 'status', name] = parsed.options.operands;
  if (verb === 'status') return status(process);
  if (verb !== 'hostname' && verb !== 'set-hostname') {
    rejectIfListed(UNSIMULATED.hostnamectl, verb);
    process.err(`Unknown command verb '${verb}'.\n`);
    return 1;
  }
  if (name !== undefined) return rename(process, name);
  process.out(`${firstLine(process, '/etc/hostname')}\n`);
  return 0;
}

export const hostnamectl: Program = {
  name: 'hostnamectl',
  summary: { de: 'Hostnamen und Betriebssystem zeigen', en: 'show the host name and operating system' },
  run: (process) => syncProgram(() => runHostnamectl(process)),
  complete: () => [],
};
