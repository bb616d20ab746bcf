/** nano's search: case-insensitive, starting at the cursor and wrapping at the end. */
import { type Editor, showMessage } from './editor.ts';
import { lineAt, moveTo, type TextBuffer, type TextPosition } from './text-buffer.ts';

function nextAfter(
  { lines }: TextBuffer,
  { row, index }: TextPosition,
  text: string,
): TextPosition | undefined {
  const sought = text.toLowerCase();
  for (let at = row; at < lines.length; at++) {
    const found = (lines[at] ?? '').toLowerCase().indexOf(sought, at === row ? index : 0);
    if (found >= 0) return { row: at, index: found };
  }
  return undefined;
}

/** Moves the cursor to the next occurrence of the text. */
export function findText(editor: Editor, text: string): void {
  const { buffer } = editor;
  const { row, index } = buffer.cursor;
  editor.sought = text;
  editor.message = '';
  const ahead = nextAfter(buffer, { row, index: Math.min(index + 1, lineAt(buffer, row).length + 1) }, text);
  const found = ahead ?? nextAfter(buffer, { row: 0, index: 0 }, text);
  if (found === undefined) {
    showMessage(editor, `"${text}" not found`);
    return;
  }
  if (found.row === row && found.index === index) showMessage(editor, 'This is the only occurrence');
  else if (ahead === undefined) showMessage(editor, 'Search Wrapped');
  moveTo(buffer, found.row, found.index);
}
