/** What the nano in a terminal is doing, for a page that shows its text in a field of its own. */
import type { Frame } from '../../frames.ts';
import { isMemory } from '../../memory.ts';
import type { ShellWorld } from '../../types.ts';
import type { Editor } from './editor.ts';
import { questionText } from './question-text.ts';

export interface EditorView {
  /** Where the file is: another host than that of the terminal inside `ssh`. */
  readonly host: string;
  /** Empty for a new buffer. */
  readonly fileName: string;
  readonly text: string;
  readonly message: string;
  /** What it asks; `typed` is absent where yes and no are the answers. */
  readonly question?: { readonly text: string; readonly typed?: string };
}

function editorIn(world: Readonly<ShellWorld>, session: string): Editor | undefined {
  for (const strand of world.shell.strands) {
    if (strand.session !== session || !strand.isForeground) continue;
    for (let frame: Frame | undefined = strand.root ?? undefined; frame; frame = frame.inner) {
      if (frame.kind === 'program' && isMemory(frame.memory, 'nano')) return frame.memory;
    }
  }
  return undefined;
}

/** The editor that has the keyboard of a session; undefined while none does. */
export function editorView(world: Readonly<ShellWorld>, session: string): EditorView | undefined {
  const state = world.shell.sessions[session];
  const editor = state?.mode === 'keys' ? editorIn(world, session) : undefined;
  if (state === undefined || editor === undefined) return undefined;
  const { fileName, buffer, message, question } = editor;
  const typed = question !== null && 'line' in question ? { typed: question.line.text } : {};
  return {
    host: state.host,
    fileName,
    text: buffer.lines.join('\n'),
    message,
    ...(question === null ? {} : { question: { text: questionText(question, editor).trim(), ...typed } }),
  };
}
