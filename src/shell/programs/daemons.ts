/** The command-line interface of Proxmox VE daemons such as `pvestatd`, `pvedaemon` and `pveproxy`. */
import { isUnitActive } from '../../simulator/os/units.ts';
import type { CommandDeclaration } from '../pve-cli/declaration.ts';
import { type ToolProgram, toolProgram } from '../pve-cli/tool.ts';
import { syncProgram } from '../sync-program.ts';
import type { Process, ProgramRun } from '../types.ts';
import { runJobs } from './systemd/systemctl-change.ts';

/** Time that a second instance waits for the first one's lock. */
const LOCK_MS = 5000;

function* start(process: Process, name: string): ProgramRun {
  if (!isUnitActive(process.ctx.world, process.host, name)) return yield* runJobs(process, 'start', [name]);
  yield { for: 'time', ms: LOCK_MS };
  process.err(`ERROR: can't aquire lock '/var/run/${name}.pid.lock' - Resource temporarily unavailable\n`);
  return 255;
}

/** `start`, `stop` and `restart` of a daemon. */
export function daemonCommands(name: string): readonly CommandDeclaration[] {
  const command = (
    word: string,
    description: string,
    run: (process: Process) => ProgramRun,
  ): CommandDeclaration => ({
    words: [word],
    implementedBy: `PVE::Service::${name.replaceAll('-', '_')}`,
    arguments: [],
    options: [],
    description,
    run,
  });
  return [
    command('start', 'Start the daemon.', (process) => start(process, name)),
    command('stop', 'Stop the daemon.', (process) => runJobs(process, 'stop', [name])),
    command('restart', 'Restart the daemon, or start it.', (process) => runJobs(process, 'restart', [name])),
  ];
}

function daemon(name: string, summary: ToolProgram['summary'], description: string): ToolProgram {
  const status: CommandDeclaration = {
    words: ['status'],
    implementedBy: `PVE::Service::${name.replaceAll('-', '_')}`,
    arguments: [],
    options: [],
    description: 'Does it run?',
    run: (process) =>
      syncProgram(() => {
        process.out(isUnitActive(process.ctx.world, process.host, name) ? 'running\n' : 'stopped\n');
        return 0;
      }),
  };
  return toolProgram(
    { name, commands: [...daemonCommands(name), status] },
    {
      availability: { role: 'pve' },
      summary,
      manual: `NAME
       ${name} - ${summary.en}

SYNOPSIS
       ${name} start | stop | restart | status

DESCRIPTION
       ${description} systemctl does the same with the service of this name, and shows more.`,
    },
  );
}

export const daemons: readonly ToolProgram[] = [
  daemon('pvedaemon', { de: 'API-Dienst', en: 'API service' }, 'Does what the API is asked for.'),
  daemon(
    'pveproxy',
    { de: 'Weboberfläche auf Port 8006', en: 'web interface on port 8006' },
    'Answers browsers, and hands what they want over to pvedaemon.',
  ),
  daemon(
    'pvescheduler',
    { de: 'Startet fällige Jobs', en: 'starts jobs when they are due' },
    'Starts replication and backups when they are due.',
  ),
  daemon(
    'pvestatd',
    { de: 'Sammelt den Zustand der Gäste und Storages', en: 'collects the state of guests and storages' },
    'Tells all nodes how guests and storages are. Without it, icons in the web interface turn grey.',
  ),
  daemon(
    'spiceproxy',
    { de: 'SPICE-Proxy für VM-Konsolen', en: 'SPICE proxy for VM consoles' },
    'Lets programs that speak SPICE see the screens of VMs.',
  ),
];
