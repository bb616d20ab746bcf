/** Test helpers that load the built-in tickets and play their drills. */
import { caseNumberOf, parseCase } from '#course/drill/case-number.ts';
import { debriefOf } from '#course/drill/debrief.ts';
import { type Incident, incidentOf } from '#course/drill/incident.ts';
import { playLine } from '#course/script/play.ts';
import { parseSolution, type ScriptLine } from '#course/script/script.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { fillShellText } from '#i18n/placeholders.ts';
import { loadTickets } from '#site/exercises/tickets.ts';

export const LOADED_TICKETS = await loadTickets('en');
export const TICKETS = LOADED_TICKETS.map(({ summary }) => summary);

export function caseOf(drillId: string, variant = 1) {
  const found = parseCase(TICKETS, String(caseNumberOf(TICKETS, drillId, variant)));
  if (!found) throw new Error(`${drillId} has no case number.`);
  return found;
}

export function incidentFor(drillId: string, variant = 1): Incident {
  const { ticket, cause, seed } = caseOf(drillId, variant);
  const loaded = LOADED_TICKETS.find(({ summary }) => summary === ticket);
  if (!loaded) throw new Error(`${drillId} has no ticket.`);
  return incidentOf(loaded, cause, seed);
}

/** A fresh run of the incident. `play` returns what the script printed. */
export function beginIncident(incident: Incident) {
  const simulation = simulationOf(incident.start);
  const view = { session: incident.names.a };
  const play = (script: string | readonly ScriptLine[]) =>
    (typeof script === 'string' ? parseSolution(fillShellText(script, incident.names)) : script)
      .map((line) =>
        playLine(simulation, line.kind === 'command' ? { ...line, isFresh: false, exit: 'any' } : line, view),
      )
      .join('');
  return {
    simulation,
    play,
    debrief: () => debriefOf(incident, simulation.world, simulation.journal.entries),
  };
}
