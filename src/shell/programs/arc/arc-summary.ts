/** `arc_summary`: a report on the ZFS read cache (ARC). */

import { kernelReleaseOf } from '#simulator/os/release.ts';
import { parameterNames, parameterValue } from '#simulator/zfs/parameters.ts';
import { hostnameOf } from '../../container.ts';
import type { Process } from '../../types.ts';
import { formatDate } from '../core/dates.ts';
import { GnuError, syncGnuProgram } from '../core/gnu.ts';
import { openZfsRelease } from '../openzfs/version.ts';
import { createRenamedPrograms } from './names.ts';
import { type ArcStatistics, arcStatistics } from './statistics.ts';
import { INDENT, line, WIDTH } from './summary-layout.ts';
import { breakdownText, hashText, hitsText, miscellanyText, statesText, statusText } from './summary-text.ts';

const NO_ZFS = '/proc/spl/kstat/zfs/arcstats: No such file or directory';

function headingText(process: Process): string {
  const { ctx, host } = process;
  const { nowMs, startEpochMs } = ctx.world.kernel;
  const version = openZfsRelease(process).kernel.replace('zfs-kmod-', '');
  const date = formatDate(process, startEpochMs + nowMs, '%a %b %d %H:%M:%S %Y');
  return [
    `\n${'-'.repeat(WIDTH)}\n`,
    line('ZFS Subsystem Report', date),
    line(`Linux ${kernelReleaseOf(ctx.world.os[host]).release}`, version),
    `${line(`Machine: ${hostnameOf(ctx, process)} (x86_64)`, version)}\n`,
  ].join('');
}

function tunablesText({ ctx: { world }, host }: Process): string {
  const names = [...parameterNames(world, host)].sort();
  return `Tunables:\n${names.map((name) => line(INDENT + name, String(parameterValue(world, host, name)))).join('')}`;
}

const SECTIONS: Readonly<Record<string, (of: ArcStatistics, process: Process) => readonly string[]>> = {
  arc: (of) => [statusText(of), breakdownText(of), hashText(of), miscellanyText(of)],
  archits: (of) => [
    hitsText(of),
    hitsText(of, 'demand data'),
    hitsText(of, 'demand metadata'),
    statesText(of),
  ],
  tunables: (_, process) => [tunablesText(process)],
};

function wrongSection(name: string): never {
  throw new GnuError(`section '${name}' is not simulated: ${Object.keys(SECTIONS).join(', ')} are`);
}

export const arcSummary = createRenamedPrograms('arc_summary', 'zarcsummary', (name) =>
  syncGnuProgram(
    {
      name,
      missing: '-adghpr --alternate --description --graph --page --raw',
      synopsis: '[-s SECTION]',
      summary: { de: 'Bericht zum ZFS-Lesecache (ARC) zeigen', en: 'report on the ZFS read cache (ARC)' },
      options: ['-s/--section='],
      complete: () => [],
    },
    (process, options) => {
      const statistics = arcStatistics(process.ctx.world, process.host);
      if (!statistics) throw new GnuError(NO_ZFS);
      const wanted = options.value('section');
      const names = wanted === undefined ? Object.keys(SECTIONS) : [wanted];
      const sections = names.map((name) => SECTIONS[name] ?? wrongSection(name));
      const paragraphs = sections.flatMap((section) => section(statistics, process));
      process.out(headingText(process) + paragraphs.map((text) => `${text}\n`).join(''));
      return 0;
    },
  ),
);
