/**
 * Parses the assignment files and hand-ins (the learners' submitted work) dropped on the results page. This needs the
 * schemas, so the module is loaded on demand.
 */
import { readAssignment } from '#course/assignment/assignment.ts';
import { HAND_IN_FILE } from '#course/assignment/hand-in.ts';
import { type Inbox, withKnownAssignment } from '#course/assignment/inbox.ts';
import { type DroppedFile, readDroppedFile } from '#course/assignment/received.ts';
import { ownAssignments } from '../../ui/files/document-store.ts';
import { readText } from '../../ui/files/read-text.ts';

export async function readFile(file: File): Promise<DroppedFile> {
  const read = await readText(file, HAND_IN_FILE.bytesMax);
  return 'problem' in read
    ? { kind: 'refused', expected: 'hand-in', cause: read }
    : readDroppedFile(file.name, read.text);
}

/**
 * Adds the assignments saved in the trainer's browser to the inbox (the page's loaded files), if a hand-in or the URL
 * refers to them.
 */
export function withOwnAssignments(inbox: Inbox): Inbox {
  const referencedIds = new Set([inbox.chosenId, ...inbox.handIns.map(({ assignment }) => assignment.id)]);
  return ownAssignments
    .ids()
    .filter((id) => referencedIds.has(id) && !inbox.assignments.has(id))
    .reduce((updatedInbox, id) => {
      const assignment = readAssignment(ownAssignments.read(id) ?? '');
      return 'problem' in assignment ? updatedInbox : withKnownAssignment(updatedInbox, id, { assignment });
    }, inbox);
}
