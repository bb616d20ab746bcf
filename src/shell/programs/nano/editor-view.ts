/** A read-only view of a running nano, for pages that show its buffer in a separate text field. */
import type { Frame } from '../../frames.ts';
import { isProgramState } from '../../program-state.ts';
import type { ShellWorld } from '../../types.ts';
import type { Editor } from './editor.ts';
import { questionText } from './question-text.ts';

export interface EditorView {
  /** The host that holds the file. Inside `ssh` it differs from the terminal's host. */
  readonly host: string;
  /** The name of the file being edited; empty for a new buffer. */
  readonly fileName: string;
  readonly text: string;
  readonly message: string;
  /** The open prompt. `typed` is the answer entered so far, and is absent for yes/no prompts. */
  readonly question?: { readonly text: string; readonly typed?: string };
}

function editorIn(world: Readonly<ShellWorld>, session: string): Editor | undefined {
  for (const coroutine of world.shell.coroutines) {
    if (coroutine.session !== session || !coroutine.isForeground) continue;
    for (let frame: Frame | undefined = coroutine.root ?? undefined; frame; frame = frame.inner) {
      if (frame.kind === 'program' && isProgramState(frame.memory, 'nano')) return frame.memory;
    }
  }
  return undefined;
}

/** Returns the view of the editor in the session's foreground, or undefined if there is none. */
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
