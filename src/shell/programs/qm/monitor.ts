/** `qm monitor`: an interactive QEMU monitor for a VM. */

import { VM } from '#simulator/guests/kinds.ts';
import { resetGuest, shutDownGuest } from '#simulator/guests/lifecycle.ts';
import { setPaused } from '#simulator/guests/pausing.ts';
import { readProperties } from '#simulator/settings/property-string.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail, PveError } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requireGuest } from '../guest/guest-helpers.ts';
import { detailedStatusOf } from '../guest/queries.ts';
import { isRunning } from '../guest/start-stop.ts';
import { vmidArgument } from './vm-helpers.ts';

interface MonitorCommand {
  /** The command's full name, followed by its abbreviations. */
  readonly words: readonly string[];
  readonly help: string;
  /** Runs the command and returns its output. */
  readonly run: (process: Process, vmid: string) => string;
}

function silently(act: (process: Process, vmid: string) => unknown): MonitorCommand['run'] {
  return (process, vmid) => {
    act(process, vmid);
    return '';
  };
}

function versionText({ ctx, host }: Process): string {
  const version = ctx.world.os[host]?.packages['pve-qemu-kvm'] ?? '';
  return `${version.replace(/-.*/, '')}pve-qemu-kvm_${version}\n`;
}

const INFO: readonly MonitorCommand[] = [
  {
    words: ['name'],
    help: 'show the current VM name',
    run: (process, vmid) => `${requireGuest(process, VM, vmid).name ?? `vm${vmid}`}\n`,
  },
  {
    words: ['status'],
    help: 'show the current VM status (running|paused)',
    run: (process, vmid) => {
      const status = detailedStatusOf(process, vmid);
      return `VM status: ${status === 'io-error' ? 'paused (io-error)' : status}\n`;
    },
  },
  {
    words: ['uuid'],
    help: 'show the current VM UUID',
    run: (process, vmid) => `${readProperties(requireGuest(process, VM, vmid).smbios1 ?? '').uuid ?? ''}\n`,
  },
  { words: ['version'], help: 'show the version of QEMU', run: versionText },
];

const COMMANDS: readonly MonitorCommand[] = [
  {
    words: ['cont', 'c'],
    help: 'resume emulation',
    run: silently(({ ctx, host }, vmid) => setPaused(ctx, host, vmid, false)),
  },
  {
    words: ['stop', 's'],
    help: 'stop emulation',
    run: silently(({ ctx, host }, vmid) => setPaused(ctx, host, vmid, true)),
  },
  {
    words: ['system_powerdown'],
    help: 'send system power down event',
    run: silently(({ ctx, host }, vmid) => shutDownGuest(ctx, host, vmid)),
  },
  {
    words: ['system_reset'],
    help: 'reset the system',
    run: silently(({ ctx, host }, vmid) => resetGuest(ctx, host, vmid)),
  },
];

const HELP = [
  ...COMMANDS.map(({ words, help }) => `${words.join('|')}  -- ${help}\n`),
  'help|? [cmd] -- show the help\n',
  ...INFO.map(({ words, help }) => `info ${words.join('|')}  -- ${help}\n`),
  'quit|q  -- quit the emulator\n',
].sort();

/** Real monitor commands that are not simulated. */
const UNSIMULATED =
  /^(?:balloon|block|change|chardev|commit|cpu|del|device|drive|dump|eject|expire|getfd|gpa|gva|hostfwd|i|info|log|mce|mem|migrate|mouse|nbd|netdev|nmi|o|object|p|pmem|print|qemu-io|qom|ringbuf|savevm|screendump|sendkey|set|snapshot|sum|sync|trace|watchdog|x|xp)(?:[_-].*)?$/;

/**
 * Executes one monitor line and returns its output.
 * @throws PveError
 */
function executeLine(process: Process, vmid: string, line: string): string {
  const [word = '', second] = line.trim().split(/\s+/);
  if (!isRunning(process, vmid)) fail(`VM ${vmid} not running`);
  if (word === 'help' || word === '?') {
    return HELP.filter((text) => second === undefined || text.startsWith(second)).join('');
  }
  const isInfo = word === 'info' && second !== undefined;
  const found = (isInfo ? INFO : COMMANDS).find(({ words }) => words.includes(isInfo ? second : word));
  if (found) return found.run(process, vmid);
  if (UNSIMULATED.test(word)) return fail(`${isInfo ? `info ${second}` : word}: not simulated yet`);
  return `unknown command: '${word}'\n`;
}

function* runMonitor(process: Process, vmid: string): ProgramRun {
  requireGuest(process, VM, vmid);
  if (process.savedState('begun') === undefined) {
    process.ensureState('begun', () => ({ kind: 'begun' }));
    process.out(`Entering QEMU Monitor for VM ${vmid} - type 'help' for help\n`);
  }
  for (;;) {
    const line = yield* process.ask('qm> ');
    if (line === null || /^\s*q(?:uit)?\s*$/.test(line)) return 0;
    if (line.trim() === '') continue;
    try {
      process.out(executeLine(process, vmid, line));
    } catch (error) {
      if (!(error instanceof PveError)) throw error;
      process.out(`ERROR: ${error.message}\n`);
    }
  }
}

export const monitorCommand: CommandDeclaration = {
  words: ['monitor'],
  implementedBy: 'PVE::CLI::qm',
  arguments: [vmidArgument],
  options: [],
  description: 'Open the QEMU monitor, a low-level command prompt for a running VM.',
  run: (process, { text: { vmid = '' } }) => catchPveError(process, () => runMonitor(process, vmid)),
};
