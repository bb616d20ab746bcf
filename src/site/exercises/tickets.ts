/** The tickets of the incident drills, found in `labs/drills/`, in the order of their positions. */
import { join } from 'node:path';
import { adaptTicket, type TicketModule } from '../../compat/drill/adapter.ts';
import type { Ticket } from '../../course/drill/incident.ts';
import { drillIdsOf, type TicketSummary } from '../../course/drill/tickets.ts';
import { CAUSES_MAX, TICKETS_MAX } from '../../course/exercise/ticket-limits.ts';
import type { Lang } from '../../i18n/language.ts';
import { builtInCatalog, type CatalogEntry } from './catalog.ts';
import { codeOf, compileSource, LABS_FOLDER } from './files.ts';
import { findTypeScriptTickets, ticketHeadingOf } from './typescript-tickets.ts';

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
 * @param modules The tickets written in TypeScript, by id. Each replaces the folder of the same name, or else is
 * appended.
 * @throws Error that names a ticket without a position, or the two that share one.
 */
export async function collectTickets(
  catalog: readonly CatalogEntry[],
  modules: ReadonlyMap<string, TicketModule>,
  lang: Lang,
): Promise<readonly LoadedTicket[]> {
  const tickets = new Map<string, LoadedTicket>();
  for (const { id, folder, source } of catalog) {
    if (!source || !folder.startsWith('drills/')) continue;
    const ticket = { compiled: compileSource(source, lang), code: await codeOf(source) };
    tickets.set(id, toLoadedTicket(ticket, source.file.position, `${LABS_FOLDER}/${folder}`));
  }
  for (const [id, module] of modules) {
    const last = Math.max(0, ...[...tickets.values()].map(({ summary }) => summary.position));
    const position = module.position ?? tickets.get(id)?.summary.position ?? last + 1;
    const ticket = adaptTicket(module, ticketHeadingOf(id, catalog, lang), lang);
    tickets.set(id, toLoadedTicket(ticket, position, `${LABS_FOLDER}/drills/${id}.ts`));
  }
  const sorted = [...tickets.values()].sort((one, other) => one.summary.position - other.summary.position);
  for (const [index, { path, summary }] of sorted.entries()) {
    const before = sorted[index - 1];
    if (before?.summary.position === summary.position)
      throw new Error(`${before.path} and ${path} have the same position, ${summary.position}.`);
  }
  return sorted;
}

export async function loadTickets(lang: Lang): Promise<readonly LoadedTicket[]> {
  const modules = new Map<string, TicketModule>();
  for (const id of findTypeScriptTickets(join(LABS_FOLDER, 'drills')))
    modules.set(id, await import(`../../../labs/drills/${id}.ts`));
  return collectTickets(builtInCatalog(), modules, lang);
}

export async function ticketSummaries(lang: Lang): Promise<readonly TicketSummary[]> {
  return (await loadTickets(lang)).map(({ summary }) => summary);
}
