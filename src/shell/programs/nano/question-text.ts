import type { Editor, Question } from './editor.ts';

/** The label of a nano prompt, shown before the user's answer. */
export function questionText(question: Question, editor: Editor): string {
  switch (question.kind) {
    case 'save-modified':
      return 'Save modified buffer? ';
    case 'file-name':
      return 'File Name to Write: ';
    case 'other-name':
      return 'Save file under DIFFERENT NAME? ';
    case 'overwrite':
      return `File "${question.name}" exists; OVERWRITE? `;
    case 'search':
      return editor.sought === '' ? 'Search: ' : `Search [${editor.sought}]: `;
    case 'line-number':
      return 'Enter line number, column number: ';
    case 'insert-file':
      return 'File to insert [from ./]: ';
  }
}
