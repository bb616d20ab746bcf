/** Reads a file that a trainer has dropped on the results page: a hand-in or an assignment. */
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import { fingerprintOf } from '../base/fingerprint.ts';
import type { FileProblem } from '../files/problem.ts';
import { normalizeUnicode } from '../files/versioned.ts';
import { type Assignment, assignmentId, readAssignment } from './assignment.ts';
import { type HandIn, readHandIn } from './hand-in.ts';

/**
 * A loaded hand-in. The work stays compressed until it is graded or opened, because a page may hold hundreds of
 * journals.
 */
export interface ReceivedHandIn extends Omit<HandIn, 'work'> {
  /** A hash of the content for detecting duplicates, independent of the file's formatting. */
  readonly key: string;
  readonly fileName: string;
  readonly packedWork: Uint8Array;
  readonly workBytes: number;
  readonly journalCount: number;
}

export type DroppedFile =
  | { readonly kind: 'hand-in'; readonly received: ReceivedHandIn }
  | { readonly kind: 'assignment'; readonly id: string; readonly assignment: Assignment }
  | { readonly kind: 'refused'; readonly expected: 'hand-in' | 'assignment'; readonly cause: FileProblem };

export function toReceivedHandIn(fileName: string, handIn: HandIn): ReceivedHandIn {
  const { work, ...head } = handIn;
  const bytes = strToU8(JSON.stringify(work));
  const packedWork = deflateSync(bytes, { level: 1 });
  const journalCount = Object.values(work).filter(({ journal }) => journal?.entries.length).length;
  return {
    ...head,
    key: fingerprintOf(normalizeUnicode(handIn)),
    fileName,
    packedWork,
    workBytes: bytes.length,
    journalCount,
  };
}

export function unpackWork({ packedWork }: ReceivedHandIn): HandIn['work'] {
  return JSON.parse(strFromU8(inflateSync(packedWork)));
}

export function readDroppedFile(fileName: string, text: string): DroppedFile {
  const handIn = readHandIn(text);
  if (!('problem' in handIn)) return { kind: 'hand-in', received: toReceivedHandIn(fileName, handIn) };
  if (handIn.problem !== 'other-kind' || handIn.found !== 'assignment')
    return { kind: 'refused', expected: 'hand-in', cause: handIn };
  const assignment = readAssignment(text);
  return 'problem' in assignment
    ? { kind: 'refused', expected: 'assignment', cause: assignment }
    : { kind: 'assignment', id: assignmentId(assignment), assignment };
}
