/**
 * `nano` and its alias `editor`: a full-screen text editor. Its state is stored in the World so that it can be
 * rewound.
 */

import type { Key } from '../../lineeditor/key.ts';
import { parseTerminalInput } from '../../lineeditor/typed-keys.ts';
import { rejectIfListed } from '../../not-simulated.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { commandFor } from './commands.ts';
import { type Editor, type Size, scrollToCursor, showMessage } from './editor.ts';
import { openFile } from './files.ts';
import { helpTexts } from './help.ts';
import { handlePromptKey, handlePromptText } from './questions.ts';
import { draw, ENTER_ALTERNATE_SCREEN, LEAVE_ALTERNATE_SCREEN } from './screen.ts';
import { bufferOf, insertText, moveTo } from './text-buffer.ts';

/** The terminal's current size, which may have changed since the program started. */
function sizeOf({ session: { columns, rows } }: Process): Size {
  return { columns, rows };
}

function newEditor(process: Process, name: string, line: string | undefined): Editor {
  const { text, message, isNameless = false } = openFile(process, name);
  const editor: Editor = {
    fileName: isNameless ? '' : name,
    buffer: bufferOf(text),
    top: 0,
    cut: '',
    isCutting: false,
    message: '',
    messageKeys: 0,
    question: null,
    isHelpShown: false,
    sought: '',
    hasEnded: false,
    shown: null,
  };
  showMessage(editor, message);
  if (line !== undefined) moveTo(editor.buffer, Number(line) - 1, 0);
  return editor;
}

function pressKey(process: Process, editor: Editor, key: Key): void {
  const size = sizeOf(process);
  const wasCutting = editor.isCutting;
  editor.messageKeys--;
  if (editor.messageKeys === 0) editor.message = '';
  if (editor.isHelpShown) editor.isHelpShown = !(key.ctrl && key.name === 'x') && key.name !== 'q';
  else if (editor.question) handlePromptKey(process, editor, editor.question, key);
  else {
    editor.isCutting = wasCutting && key.ctrl && key.name === 'k';
    const command = commandFor(key);
    if (command) command(editor, size, process);
    else showMessage(editor, 'This key is not simulated');
  }
  scrollToCursor(editor, size);
}

function typeText(process: Process, editor: Editor, text: string): void {
  if (editor.isHelpShown) return;
  if (editor.question) handlePromptText(process, editor, editor.question, text);
  else {
    editor.isCutting = false;
    insertText(editor.buffer, text, text === '\n' ? 'line break' : 'addition');
    scrollToCursor(editor, sizeOf(process));
  }
}

/** Handles raw terminal input. Enter and Tab are inserted as text unless a prompt is open. */
function handleInput(process: Process, editor: Editor, data: string): void {
  for (const typed of parseTerminalInput(data)) {
    if (editor.hasEnded) return;
    const key = typed.kind === 'key' ? typed.key : undefined;
    const isBare = key !== undefined && !key.ctrl && !key.alt && editor.question === null;
    if (typed.kind === 'text') typeText(process, editor, typed.text);
    else if (isBare && key.name === 'Enter') typeText(process, editor, '\n');
    else if (isBare && key.name === 'Tab') typeText(process, editor, '\t');
    else pressKey(process, editor, typed.key);
  }
}

function* edit(process: Process, name: string, line: string | undefined): ProgramRun {
  const help = helpTexts[process.session.readerLang].split('\n');
  let editor = process.savedState('nano');
  if (editor === undefined) {
    editor = process.ensureState('nano', () => ({ kind: 'nano', ...newEditor(process, name, line) }));
    process.out(ENTER_ALTERNATE_SCREEN + draw(editor, sizeOf(process), help));
  }
  try {
    while (!editor.hasEnded) {
      const data = (yield { for: 'line', isRaw: true, fromKeyboard: true })?.line ?? null;
      if (data === null) return 1;
      handleInput(process, editor, data);
      process.out(draw(editor, sizeOf(process), help));
    }
    return 0;
  } finally {
    process.out(LEAVE_ALTERNATE_SCREEN);
  }
}

function* run(process: Process): ProgramRun {
  const words = process.args.filter((word) => !word.startsWith('-'));
  const unknown = process.args.find((word) => word.startsWith('-'));
  if (unknown !== undefined) {
    rejectIfListed(
      '-ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz --{autoindent,backup,constantshow,help,linenumbers,mouse,nowrap,softwrap,tabsize,version,view}',
      unknown.startsWith('--') ? unknown : unknown.slice(0, 2),
    );
    process.err(`nano: unrecognized option '${unknown}'\nType 'nano -h' for a list of available options.\n`);
    return 1;
  }
  if (!process.isTty || process.hasPipedInput) {
    process.err(`Standard ${process.isTty ? 'input' : 'output'} is not a terminal\n`);
    return 1;
  }
  const [, line] = /^\+(\d+)$/.exec(words[0] ?? '') ?? [];
  return yield* edit(process, words[line === undefined ? 0 : 1] ?? '', line);
}

const summary = { de: 'Dateien bearbeiten', en: 'edit files' };

export const nano: Program = { name: 'nano', summary, run };
export const editor: Program = { name: 'editor', summary, run };
