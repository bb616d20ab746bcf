/** The assignments that a learner has opened, and the work on them, in the record's `runs` section. */
import { readEntry, readSection, type SavedProgress, withEntry } from '../progress/saved-progress.ts';
import { type Assignment, assignmentId, readAssignment, writeAssignment } from './assignment.ts';
import { ASSIGNMENT_KEY_PREFIX } from './saved-ids.ts';

/**
 * Record key for the work on an assigned task. Self-study work on the same lab or drill has another key, so it
 * neither counts nor is overwritten.
 */
export const workKey = (id: string, taskId: string) => `${ASSIGNMENT_KEY_PREFIX}${id}/${taskId}`;

export function savedAssignment(record: SavedProgress, id: string): Assignment | undefined {
  const file = readEntry(record, 'runs', `${ASSIGNMENT_KEY_PREFIX}${id}`)?.file;
  const read = file === undefined ? undefined : readAssignment(file);
  return read && 'problem' in read ? undefined : read;
}

export function withAssignment(record: SavedProgress, assignment: Assignment, nowMs: number): SavedProgress {
  const key = `${ASSIGNMENT_KEY_PREFIX}${assignmentId(assignment)}`;
  return withEntry(record, 'runs', key, { file: writeAssignment(assignment) }, nowMs);
}

/** Removes an assignment and the work on its tasks from the record. */
export function withoutAssignment(record: SavedProgress, id: string, nowMs: number): SavedProgress {
  return [...readSection(record, 'runs').keys()]
    .filter((key) => key === `${ASSIGNMENT_KEY_PREFIX}${id}` || key.startsWith(workKey(id, '')))
    .reduce((rest, key) => withEntry(rest, 'runs', key, undefined, nowMs), record);
}
