/** `pmxcfs`: the cluster file system, started by hand. */

import { allocatePid } from '#simulator/os/units.ts';
import { startPmxcfs } from '#simulator/pmxcfs/daemon.ts';
import { renderPmxcfsLog } from '#simulator/pmxcfs/log.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';
import { syncProgram } from '../sync-program.ts';
import type { Process, Program } from '../types.ts';
import { declareOptions, parseOptions } from './options.ts';

const OPTIONS = declareOptions('-l/--local');

function run(process: Process): number {
  const { ctx, host } = process;
  const parsed = parseOptions(OPTIONS, process.args, { missing: '-dfh --debug --foreground --help' });
  const os = ctx.world.os[host];
  if (!parsed.ok || parsed.options.operands.length > 0 || !os) {
    process.err(
      `[main] crit: ${parsed.ok ? 'too many arguments' : `option parsing failed: ${parsed.message}`}\n`,
    );
    return 255;
  }
  const from = ctx.world.events.length;
  const hasStarted = startPmxcfs(ctx, host, allocatePid(os), parsed.options.has('local'));
  const lines = ctx.world.events
    .slice(from)
    .flatMap((event) => (isEventOfType(event, 'pmxcfs.logged') ? renderPmxcfsLog(event.data.entry) : []));
  // Print only the startup messages. pmxcfs's other subsystems log after it has detached from the terminal.
  for (const line of lines) if (/^(\[main]|fuse)/.test(line)) process.err(`${line}\n`);
  return hasStarted ? 0 : 255;
}

export const pmxcfs: Program = {
  name: 'pmxcfs',
  availability: { role: 'pve' },
  summary: { de: 'Cluster-Dateisystem von Hand starten', en: 'start the cluster file system by hand' },
  run: (process) => syncProgram(() => run(process)),
};
