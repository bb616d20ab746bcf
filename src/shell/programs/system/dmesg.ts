/** `dmesg`: kernel messages since boot (util-linux 2.41). */

import { journalOf } from '#simulator/journal.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { formatDate } from '../core/dates.ts';
import { GnuError, syncGnuProgram } from '../core/gnu.ts';
import { parsePriorities } from '../systemd/journal-select.ts';
import { UNSIMULATED } from './unsimulated-options.ts';

/** Formats the time since boot as `[  123.456789]`. */
function sinceBoot(ms: number): string {
  return `[${(ms / 1000).toFixed(6).padStart(12)}]`;
}

function priorityOf(level: string): number {
  if (level.includes('+')) throw new NotSimulated(`--level ${level}`);
  const priority = parsePriorities(level)?.[1];
  if (priority === undefined) throw new GnuError(`unknown level '${level}'`);
  return priority;
}

export const dmesg = syncGnuProgram(
  {
    name: 'dmesg',
    missing: UNSIMULATED.dmesg,
    synopsis: '[options]',
    summary: { de: 'Meldungen des Kernels zeigen', en: 'show kernel messages' },
    options: ['-T/--ctime', '-t/--notime', '-l/--level=', '-k/--kernel'],
    complete: () => [],
  },
  (process, options) => {
    const { world } = process.ctx;
    const { upSinceMs = 0, bootCount } = world.os[process.host] ?? {};
    const levels = options.value('level')?.split(',');
    const wanted = levels?.map(priorityOf);
    for (const { identifier, boot, atMs, priority, text } of journalOf(world, process.host, 0)) {
      if (identifier !== 'kernel' || boot !== bootCount) continue;
      if (wanted && !wanted.includes(priority)) continue;
      const clock = () => `[${formatDate(process, world.kernel.startEpochMs + atMs, '%a %b %e %T %Y')}]`;
      const time = options.has('ctime') ? clock() : sinceBoot(atMs - upSinceMs);
      process.out(options.has('notime') ? `${text}\n` : `${time} ${text}\n`);
    }
    return 0;
  },
);
