/** Factories for LVM programs, which share their install directory and option parsing. */
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { type OptionSpec, type Options, parseOptions } from '../options.ts';
import { EXIT } from './selection.ts';
import { UNSIMULATED, UNSIMULATED_IN_ALL } from './unsimulated-options.ts';

/** Defines an LVM program that can wait, for example at a confirmation prompt. */
export function lvmCommand(
  name: string,
  summary: Program['summary'],
  declared: readonly OptionSpec[],
  run: (process: Process, options: Options) => ProgramRun,
): Program {
  return {
    name,
    directory: '/usr/sbin',
    availability: { role: 'pve' },
    summary,
    *run(process) {
      const parsed = parseOptions(declared, process.args, {
        missing: `${UNSIMULATED_IN_ALL} ${UNSIMULATED[name] ?? ''}`,
      });
      if (parsed.ok) return yield* run(process, parsed.options);
      process.err(`${name}: ${parsed.message}\n  Error during parsing of command line.\n`);
      return EXIT.usage;
    },
  };
}

/** Defines an LVM program that never waits. `run` returns the exit code. */
export function syncLvmProgram(
  name: string,
  summary: Program['summary'],
  declared: readonly OptionSpec[],
  run: (process: Process, options: Options) => number,
): Program {
  return lvmCommand(name, summary, declared, (process, options) => syncProgram(() => run(process, options)));
}
