/** The command-line interface of Proxmox VE daemons such as `pvestatd`, `pvedaemon` and `pveproxy`. */
import { isUnitActive } from '#simulator/os/units.ts';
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
    command('restart', 'Restart the daemon, or start it if it is not running.', (process) =>
      runJobs(process, 'restart', [name]),
    ),
  ];
}

function daemon(name: string, summary: ToolProgram['summary']): ToolProgram {
  const status: CommandDeclaration = {
    words: ['status'],
    implementedBy: `PVE::Service::${name.replaceAll('-', '_')}`,
    arguments: [],
    options: [],
    description: 'Show whether the daemon is running.',
    run: (process) =>
      syncProgram(() => {
        process.out(isUnitActive(process.ctx.world, process.host, name) ? 'running\n' : 'stopped\n');
        return 0;
      }),
  };
  return toolProgram(
    { name, commands: [...daemonCommands(name), status] },
    { availability: { role: 'pve' }, summary },
  );
}

export const daemons: readonly ToolProgram[] = [
  daemon('pvedaemon', { de: 'den API-Dienst steuern', en: 'control the API service' }),
  daemon('pveproxy', { de: 'den Dienst der Weboberfläche steuern', en: 'control the web interface service' }),
  daemon('pvescheduler', { de: 'den Dienst für geplante Jobs steuern', en: 'control the job scheduler' }),
  daemon('pvestatd', { de: 'den Statusdienst steuern', en: 'control the status service' }),
  daemon('spiceproxy', {
    de: 'den SPICE-Proxy für VM-Konsolen steuern',
    en: 'control the SPICE proxy for VM consoles',
  }),
];
