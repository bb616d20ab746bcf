/** Lists the assignments that a learner has opened. Avoids importing their schema, so that any page can use it. */
import { readSection, type SavedProgress } from '../progress/saved-progress.ts';

export const ASSIGNMENT_KEY_PREFIX = 'assignment:';

/** Returns the ids of all saved assignments, including those that this version cannot read. */
export function savedAssignmentIds(record: SavedProgress): readonly string[] {
  return [...readSection(record, 'runs').keys()]
    .filter((key) => key.startsWith(ASSIGNMENT_KEY_PREFIX) && !key.includes('/'))
    .map((key) => key.slice(ASSIGNMENT_KEY_PREFIX.length));
}
