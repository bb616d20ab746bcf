/** nano's status-line prompts and the handling of their answers. */
import { editFor } from '../../lineeditor/edits.ts';
import type { Key } from '../../lineeditor/key.ts';
import { EMPTY_LINE, insert, withText } from '../../lineeditor/line.ts';
import type { Process } from '../../types.ts';
import { type Editor, type Question, showMessage } from './editor.ts';
import { fileExists, insertFile, writeOut } from './files.ts';
import { findText } from './search.ts';
import { isModified, moveTo } from './text-buffer.ts';

type TextQuestion = Extract<Question, { line: unknown }>;
type YesNoQuestion = Exclude<Question, TextQuestion>;

function isTextQuestion(question: Question): question is TextQuestion {
  return 'line' in question;
}

export function askFileName(editor: Editor, isLeaving: boolean, name = editor.fileName): void {
  editor.question = { kind: 'file-name', line: withText(EMPTY_LINE, name), isLeaving };
}

/** Ctrl-X: exits immediately if the buffer is unmodified, otherwise asks whether to save. */
export function requestExit(editor: Editor): void {
  if (isModified(editor.buffer)) editor.question = { kind: 'save-modified' };
  else editor.hasEnded = true;
}

function write(process: Process, editor: Editor, name: string, isLeaving: boolean): void {
  editor.question = null;
  if (writeOut(process, editor, name) && isLeaving) editor.hasEnded = true;
}

/**
 * Handles the answer to the file name prompt. Saving under a different name needs confirmation, so that no file is
 * overwritten by mistake.
 */
function takeName(process: Process, editor: Editor, name: string, isLeaving: boolean): void {
  if (name === '') cancel(editor);
  else if (name === editor.fileName) write(process, editor, name, isLeaving);
  else if (editor.fileName !== '') editor.question = { kind: 'other-name', name, isLeaving };
  else if (fileExists(process, name)) editor.question = { kind: 'overwrite', name, isLeaving };
  else write(process, editor, name, isLeaving);
}

function takeLineNumber(editor: Editor, text: string): void {
  const [, row, column = '1'] = /^\s*(-?\d+)?\s*(?:[,.]\s*(\d+))?\s*$/.exec(text) ?? [];
  if (text.trim() === '') cancel(editor);
  else if (row === undefined || Number(row) === 0) showMessage(editor, 'Invalid line or column number');
  else {
    const wanted = Number(row);
    moveTo(editor.buffer, wanted < 0 ? editor.buffer.lines.length + wanted : wanted - 1, Number(column) - 1);
    // An out-of-range scroll position forces the target line to be centred, even if it was already visible.
    editor.top = Number.POSITIVE_INFINITY;
  }
}

function takeText(process: Process, editor: Editor, question: TextQuestion): void {
  const { text } = question.line;
  editor.question = null;
  editor.message = '';
  switch (question.kind) {
    case 'file-name':
      takeName(process, editor, text, question.isLeaving);
      break;
    case 'search':
      if (text === '' && editor.sought === '') cancel(editor);
      else findText(editor, text || editor.sought);
      break;
    case 'line-number':
      takeLineNumber(editor, text);
      break;
    case 'insert-file':
      if (text === '') cancel(editor);
      else insertFile(process, editor, text);
      break;
  }
}

function takeYes(process: Process, editor: Editor, question: YesNoQuestion): void {
  if (question.kind === 'save-modified') askFileName(editor, true);
  else if (question.kind === 'other-name' && fileExists(process, question.name))
    editor.question = { ...question, kind: 'overwrite' };
  else write(process, editor, question.name, question.isLeaving);
}

function takeNo(editor: Editor, question: YesNoQuestion): void {
  if (question.kind === 'save-modified') editor.hasEnded = true;
  else askFileName(editor, question.isLeaving, question.name);
}

function cancel(editor: Editor): void {
  editor.question = null;
  showMessage(editor, 'Cancelled');
}

/** Handles a key while a prompt is open. */
export function handlePromptKey(process: Process, editor: Editor, question: Question, key: Key): void {
  if (key.ctrl && key.name === 'c') cancel(editor);
  else if (isTextQuestion(question)) {
    if (key.name === 'Enter') takeText(process, editor, question);
    else question.line = (editFor(key) ?? ((line) => line))(question.line);
  } else if (/^y$/i.test(key.name)) takeYes(process, editor, question);
  else if (/^n$/i.test(key.name)) takeNo(editor, question);
}

/** Handles typed text while a prompt is open. */
export function handlePromptText(process: Process, editor: Editor, question: Question, text: string): void {
  if (isTextQuestion(question)) question.line = insert(question.line, text);
  else handlePromptKey(process, editor, question, { name: text.slice(0, 1), ctrl: false, alt: false });
}
