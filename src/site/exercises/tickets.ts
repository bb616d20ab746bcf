/** The tickets of the incident drills, found in `labs/drills/`, in the order of their positions. */
import type { Ticket } from '#course/drill/incident.ts';
import { drillIdsOf, type TicketSummary } from '#course/drill/tickets.ts';
import { CAUSES_MAX, TICKETS_MAX } from '#course/exercise/ticket-limits.ts';
import type { Lang } from '#i18n/language.ts';
import { builtInCatalog, type CatalogEntry } from './catalog.ts';
import { codeOf, compileSource, LABS_FOLDER } from './files.ts';

export interface LoadedTicket extends Ticket {
  readonly summary: TicketSummary;
  readonly path: string;
}

function toLoadedTicket(ticket: Ticket, position: number | undefined, path: string): LoadedTicket {
  const { id, variants = [], texts } = ticket.compiled;
  if (position === undefined || variants.length === 0)
    throw new Error(`${path} needs 'position', 'layout' and 'variants' to be listed as a ticket.`);
  if (position > TICKETS_MAX || variants.length > CAUSES_MAX)
    throw new Error(`${path}: case numbers have room for ${TICKETS_MAX} tickets of ${CAUSES_MAX} causes.`);
  const { title = id, intro: teaser = '' } = texts;
  return {
    ...ticket,
    path,
    summary: { id, position, title, teaser, drills: drillIdsOf(id, variants.length) },
  };
}

/**
 * Returns all tickets, sorted by position.
 * @throws Error that names a ticket without a position, or the two that share one.
 */
export async function collectTickets(
  catalog: readonly CatalogEntry[],
  lang: Lang,
): Promise<readonly LoadedTicket[]> {
  const tickets: LoadedTicket[] = [];
  for (const { folder, source } of catalog) {
    if (!folder.startsWith('drills/')) continue;
    const ticket = { compiled: compileSource(source, lang), code: await codeOf(source) };
    tickets.push(toLoadedTicket(ticket, source.file.position, `${LABS_FOLDER}/${folder}`));
  }
  const sorted = tickets.sort((one, other) => one.summary.position - other.summary.position);
  for (const [index, { path, summary }] of sorted.entries()) {
    const before = sorted[index - 1];
    if (before?.summary.position === summary.position)
      throw new Error(`${before.path} and ${path} have the same position, ${summary.position}.`);
  }
  return sorted;
}

export const loadTickets = (lang: Lang): Promise<readonly LoadedTicket[]> =>
  collectTickets(builtInCatalog(), lang);

export async function ticketSummaries(lang: Lang): Promise<readonly TicketSummary[]> {
  return (await loadTickets(lang)).map(({ summary }) => summary);
}
