/** The assignments that the trainer has shared from this browser. */
import {
  type Assignment,
  assignmentId,
  readAssignment,
  writeAssignment,
} from '#course/assignment/assignment.ts';
import { fileNameOf } from '#course/files/file-name.ts';
import type { FileProblem } from '#course/files/problem.ts';
import { saveJsonFile } from '../../../ui/browser/save-file.ts';
import { ownAssignments } from '../../../ui/files/document-store.ts';

export interface SharedAssignment {
  readonly id: string;
  readonly read: Assignment | FileProblem;
}

const assignmentFileName = ({ title }: Assignment) => fileNameOf(['assignment', title], 'json');

/** Lists the shared assignments, newest first. */
export function listSharedAssignments(): readonly SharedAssignment[] {
  const listed = ownAssignments
    .ids()
    .map((id) => ({ id, read: readAssignment(ownAssignments.read(id) ?? '') }));
  return listed.toReversed();
}

/** Saves the assignment in browser storage. Returns false if that fails. */
export function saveSharedAssignment(assignment: Assignment): boolean {
  return ownAssignments.write(
    assignmentId(assignment),
    writeAssignment(assignment),
    assignmentFileName(assignment),
  );
}

export function saveAssignmentFile(assignment: Assignment): void {
  saveJsonFile(assignmentFileName(assignment), writeAssignment(assignment));
}
