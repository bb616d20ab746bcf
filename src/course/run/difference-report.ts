/** Builds a user's report that the simulator differs from the real program, with everything needed to reproduce it. */
import type { Input } from '#simulator/kernel/types.ts';
import { formatFault } from '../script/directives.ts';
import { scenarioName } from '../start/start.ts';
import type { SavedRun } from './saved-run.ts';

/** Number of terminal lines included, enough to contain the command in question. */
const SHOWN_LINES = 40;

export interface DifferenceReport {
  readonly run: SavedRun;
  /** URL that restores the run. */
  readonly link: string;
  readonly host: string;
  /** The host's version as `pveversion` prints it; empty for a host without Proxmox VE. */
  readonly version: string;
  /** The terminal's output. */
  readonly lines: readonly string[];
  /** The user's description of the real program's output. */
  readonly expected: string;
}

/** Formats a user input. Undefined for inputs that widgets send automatically. */
function formatInput(input: Input): string | undefined {
  switch (input.kind) {
    case 'shell.line':
      return `${input.session}# ${input.text}`;
    case 'shell.request':
      return `${input.host} (web interface)# ${input.line}`;
    case 'shell.key':
      return `${input.session} @ key ${input.key}`;
    case 'shell.type':
      return `${input.session} @ type ${JSON.stringify(input.data)}`;
    case 'hardware.fault':
      return `@ fault ${formatFault(input.fault)}`;
    default:
      return undefined;
  }
}

/** Lists the user's inputs, one per line, with the virtual seconds since the start. */
export function journalLines({ entries, startMs = 0 }: SavedRun): readonly string[] {
  return entries.flatMap(({ atMs, input }) => {
    const words = formatInput(input);
    return words === undefined ? [] : [`+${((atMs - startMs) / 1000).toFixed(3)} s  ${words}`];
  });
}

/** Formats the report. It is for the simulator's maintainers and therefore always in English. */
export function reportText({ run, link, host, version, lines, expected }: DifferenceReport): string {
  return [
    '## Expected',
    expected.trim() || '(not said)',
    `## Shown on ${host}${version ? ` (${version})` : ''}`,
    ...lines.slice(-SHOWN_LINES),
    `## Done in ${scenarioName(run.scenario)}, seed ${run.seed}`,
    ...journalLines(run),
    '## The same again',
    link,
    '',
  ].join('\n');
}
