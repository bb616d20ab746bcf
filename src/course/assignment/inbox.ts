/**
 * The state of the trainer's results page: the loaded assignment and hand-in files, and which assignment's results
 * are shown.
 */
import type { Assignment } from './assignment.ts';
import type { DroppedFile, ReceivedHandIn } from './received.ts';

export const HAND_INS_MAX = 1000;

export type RejectedFile = { readonly fileName: string } & (
  | Extract<DroppedFile, { kind: 'refused' }>
  /** `of`: the name of the file that was loaded first. */
  | { readonly kind: 'duplicate'; readonly of: string }
  | { readonly kind: 'too-many' }
);

interface KnownAssignment {
  readonly assignment: Assignment;
  /** The file that the assignment was loaded from. Undefined if the trainer created it in this browser. */
  readonly fileName?: string;
}

export interface Inbox {
  /** The known assignments by id, in the order in which they were added. */
  readonly assignments: ReadonlyMap<string, KnownAssignment>;
  /** All loaded hand-ins, including those for unknown assignments. */
  readonly handIns: readonly ReceivedHandIn[];
  readonly refusals: readonly RejectedFile[];
  /** The id of the assignment whose results are shown. Once it is set, loading more files does not change it. */
  readonly chosenId?: string | undefined;
}

export const EMPTY_INBOX: Inbox = { assignments: new Map(), handIns: [], refusals: [] };

/** A file that is rejected again for the same reason is listed once. */
function withRefusal(inbox: Inbox, refusal: RejectedFile): Inbox {
  const isListed = inbox.refusals.some(
    (one) => one.fileName === refusal.fileName && JSON.stringify(one) === JSON.stringify(refusal),
  );
  return isListed ? inbox : { ...inbox, refusals: [...inbox.refusals, refusal] };
}

export function withKnownAssignment(inbox: Inbox, id: string, known: KnownAssignment): Inbox {
  // Reuse the existing object, so that nothing is loaded or graded again.
  const { assignment } = inbox.assignments.get(id) ?? known;
  return { ...inbox, assignments: new Map(inbox.assignments).set(id, { ...known, assignment }) };
}

/** Adds a dropped file, or lists it as rejected if it is unreadable, a duplicate or over the limit. */
export function withFile(inbox: Inbox, fileName: string, file: DroppedFile): Inbox {
  if (file.kind === 'refused') return withRefusal(inbox, { ...file, fileName });
  const first =
    file.kind === 'assignment'
      ? inbox.assignments.get(file.id)
      : inbox.handIns.find(({ key }) => key === file.received.key);
  if (first?.fileName !== undefined)
    return withRefusal(inbox, { kind: 'duplicate', fileName, of: first.fileName });
  if (file.kind === 'assignment')
    return withKnownAssignment(inbox, file.id, { assignment: file.assignment, fileName });
  if (inbox.handIns.length >= HAND_INS_MAX) return withRefusal(inbox, { kind: 'too-many', fileName });
  return { ...inbox, handIns: [...inbox.handIns, file.received] };
}

export function withoutHandIn(inbox: Inbox, removed: ReceivedHandIn): Inbox {
  return { ...inbox, handIns: inbox.handIns.filter((one) => one !== removed) };
}

export function handInsFor({ handIns }: Pick<Inbox, 'handIns'>, id: string): readonly ReceivedHandIn[] {
  return handIns.filter(({ assignment }) => assignment.id === id);
}

/** The chosen assignment, or else the known one with the most hand-ins. */
export function shownAssignmentId(inbox: Inbox): string | undefined {
  const { assignments, chosenId } = inbox;
  if (chosenId !== undefined && assignments.has(chosenId)) return chosenId;
  const count = (id: string) => handInsFor(inbox, id).length;
  return [...assignments.keys()].toSorted((a, b) => count(b) - count(a))[0];
}

/** Pins the shown assignment as soon as it has a hand-in. */
export function withPinnedAssignment(inbox: Inbox): Inbox {
  const id = shownAssignmentId(inbox);
  return id !== undefined && handInsFor(inbox, id).length > 0 ? { ...inbox, chosenId: id } : inbox;
}
