/** The system log page and the service log window, which show the last lines of a node's journal. */
import type { Context } from '#course/web-interface/action.ts';
import { formatEntry } from '#shell/programs/systemd/journal-text.ts';
import { journalOf } from '#simulator/journal.ts';
import type { Log, WindowContent } from '../../panel.ts';

const LINES_MAX = 200;
const INITIAL_EVENTS_TO_SCAN = 500;

/**
 * Returns the last lines of the journal, optionally of one unit. Scans back only as far as needed, because the page
 * is redrawn while the clock runs.
 */
function lastLines({ world, node }: Context, unit?: string): string[] {
  const { length } = world.events;
  for (let span = INITIAL_EVENTS_TO_SCAN; ; span *= 4) {
    const entries = journalOf(world, node, Math.max(0, length - span)).filter(
      (entry) => unit === undefined || entry.unit === unit,
    );
    if (entries.length >= LINES_MAX || span >= length)
      return entries.slice(-LINES_MAX).map((entry) => formatEntry(world, node, entry, 'short').trimEnd());
  }
}

export function systemLog(context: Context): Log[] {
  return [{ kind: 'log', title: context.text('page.syslog'), lines: lastLines(context) }];
}

export function serviceLog(context: Context): WindowContent {
  const { text, row = '' } = context;
  const title = `${text('page.syslog')}: ${row}`;
  return { title, parts: [{ kind: 'log', title, lines: lastLines(context, row === 'sshd' ? 'ssh' : row) }] };
}
