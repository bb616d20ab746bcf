/** What somebody tells who knows the real program better: everything that is needed to see the same again. */
import type { Input } from '../../simulator/kernel/types.ts';
import { faultWords } from '../script/directives.ts';
import { scenarioName } from '../start/start.ts';
import type { SavedRun } from './saved-run.ts';

/** Lines of the terminal that come along: the command in question is among them. */
const SHOWN_LINES = 40;

export interface Difference {
  readonly run: SavedRun;
  /** Address that brings the run back. */
  readonly link: string;
  readonly host: string;
  /** As `pveversion` names it; empty for a host without Proxmox VE. */
  readonly version: string;
  /** What the terminal shows. */
  readonly lines: readonly string[];
  /** What the real program would have shown, in the reader's words. */
  readonly expected: string;
}

/** Undefined for what widgets send by themselves. */
function inputWords(input: Input): string | undefined {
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
      return `@ fault ${faultWords(input.fault)}`;
    default:
      return undefined;
  }
}

/** What was done, a line each, with the seconds of virtual time since the start. */
export function journalLines({ entries, startMs = 0 }: SavedRun): readonly string[] {
  return entries.flatMap(({ atMs, input }) => {
    const words = inputWords(input);
    return words === undefined ? [] : [`+${((atMs - startMs) / 1000).toFixed(3)} s  ${words}`];
  });
}

/** The report as text, in English whatever the page's language is: it is read by whoever mends the simulator. */
export function reportText({ run, link, host, version, lines, expected }: Difference): string {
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
