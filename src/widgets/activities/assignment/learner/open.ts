/** Reads an assignment from a link or a file and saves it in the saved progress. */
import { ASSIGNMENT_FILE, assignmentId, readAssignment } from '#course/assignment/assignment.ts';
import { savedAssignment, withAssignment } from '#course/assignment/saved.ts';
import { unpackFile } from '#course/files/packed.ts';
import type { FileProblem } from '#course/files/problem.ts';
import type { Lang } from '#i18n/language.ts';
import { readText } from '../../../ui/files/read-text.ts';
import { fileProblemText } from '../../../ui/files/texts.ts';
import { progressStore } from '../../../ui/progress/store.ts';
import type { Notice } from '../Notices.tsx';
import { assignmentTexts } from '../texts.ts';

export interface OpenResult {
  /** The assignment's id. Undefined if it could not be read. */
  readonly id?: string;
  /** Whether the assignment was saved in browser storage. If not, it is lost when the page closes. */
  readonly isStored: boolean;
  readonly notices: readonly Notice[];
}

function importAssignment(lang: Lang, source: { readonly text: string } | FileProblem): OpenResult {
  const text = assignmentTexts(lang);
  const read = 'problem' in source ? source : readAssignment(source.text);
  if ('problem' in read)
    return {
      isStored: false,
      notices: [{ text: fileProblemText(lang, 'assignment', read), isProblem: true }],
    };
  const id = assignmentId(read);
  const isKnown = savedAssignment(progressStore.record, id) !== undefined;
  const isStored = progressStore.update((record) => withAssignment(record, read, Date.now()));
  if (!isStored) return { id, isStored, notices: [{ text: text('notStored'), isProblem: true }] };
  return { id, isStored, notices: isKnown ? [{ text: text('duplicate') }] : [] };
}

export function openLink(lang: Lang, packed: string): OpenResult {
  return importAssignment(lang, unpackFile(packed, ASSIGNMENT_FILE.bytesMax));
}

export async function openFile(lang: Lang, file: File): Promise<OpenResult> {
  const opened = importAssignment(lang, await readText(file, ASSIGNMENT_FILE.bytesMax));
  const notices = opened.notices.map((notice) => ({ ...notice, text: `${file.name}: ${notice.text}` }));
  return { ...opened, notices };
}
