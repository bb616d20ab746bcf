/** Loads the ticket of one case, in one language. */
import type { DrillCase } from '../../../course/drill/case-number.ts';
import { type Incident, incidentOf } from '../../../course/drill/incident.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { loadExerciseModule } from '../../workbench/exercises.ts';

export async function loadIncident({ ticket, cause, seed }: DrillCase, lang: Lang): Promise<Incident> {
  const module = await loadExerciseModule(ticket.id, lang);
  if (!('compiled' in module)) throw new RangeError(`'${ticket.id}' is not a ticket.`);
  return incidentOf(module, cause, seed);
}
