/** Reading and writing files in nano, with its status messages. */
import { isBulk } from '#simulator/os/files/content.ts';
import type { Errno } from '#simulator/os/types.ts';
import { isDirectory, readFile, splitPath, statFile, writeFile } from '../../files.ts';
import { strerror } from '../../strerror.ts';
import type { Process } from '../../types.ts';
import { type Editor, showMessage } from './editor.ts';
import { bufferOf, insertText, lineCount, markSaved, textOf } from './text-buffer.ts';

function linesText(count: number): string {
  return count === 1 ? '1 line' : `${count} lines`;
}

interface Opened {
  /** The file's contents; empty if it does not exist or cannot be read. */
  readonly text: string;
  readonly message: string;
  /** The buffer stays unnamed instead of taking the requested file name. */
  readonly isNameless?: boolean;
}

/** Returns a file's contents and nano's status message for opening it. */
export function openFile(process: Process, name: string): Opened {
  if (name === '') return { text: '', message: 'Welcome to nano.  For basic help, type Ctrl+G.' };
  if (isDirectory(process, name)) return { text: '', message: `"${name}" is a directory`, isNameless: true };
  const read = readFile(process, name);
  if (read.ok && isBulk(read.value)) return failed('reading', name, 'EFBIG');
  if (read.ok) return { text: read.value, message: `Read ${linesText(lineCount(bufferOf(read.value)))}` };
  if (read.errno === 'ENOTSIM') return { text: '', message: 'This file is not simulated: it has no effect' };
  if (read.errno !== 'ENOENT') return failed('reading', name, read.errno);
  const directory = splitPath(name).directory.replace(/(?<=.)\/$/, '');
  const isThere = directory === '' || isDirectory(process, directory);
  return { text: '', message: isThere ? 'New File' : `Directory '${directory}' does not exist` };
}

function failed(verb: 'reading' | 'writing', name: string, errno: Errno) {
  return { text: '', message: `Error ${verb} ${name}: ${strerror(errno)}`, isNameless: true };
}

export function fileExists(process: Process, name: string): boolean {
  return statFile(process, name).ok;
}

/** Writes the buffer and shows the result in the status line. Returns false on failure. */
export function writeOut(process: Process, editor: Editor, name: string): boolean {
  const { buffer } = editor;
  const written = writeFile(process, name, textOf(buffer));
  if (!written.ok) {
    showMessage(editor, failed('writing', name, written.errno).message);
    return false;
  }
  editor.fileName = name;
  markSaved(buffer);
  showMessage(editor, `Wrote ${linesText(lineCount(buffer))}`);
  return true;
}

/** Inserts a file's contents at the cursor. */
export function insertFile(process: Process, editor: Editor, name: string): void {
  const { text, message } = openFile(process, name);
  const isMissing = !fileExists(process, name);
  if (text !== '') insertText(editor.buffer, text, 'insertion');
  showMessage(editor, isMissing ? `File "${name}" not found` : message);
}
