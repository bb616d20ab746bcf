/** Lists the assignments that a learner has opened. Avoids importing their schema, so that any page can use it. */
import { type LearnerRecord, readSection } from '../record/record.ts';

export const PREFIX = 'assignment:';

/** Includes the ids of assignments that this version cannot read. */
export function keptIds(record: LearnerRecord): readonly string[] {
  return [...readSection(record, 'runs').keys()]
    .filter((key) => key.startsWith(PREFIX) && !key.includes('/'))
    .map((key) => key.slice(PREFIX.length));
}
