import type { ScriptTarget } from './target.ts';

/** An upper bound on the nested programs and logins to leave. */
const ROUNDS_MAX = 20;
/** Keys that quit nano, where Ctrl-C only cancels a prompt: cancel, exit, do not save. */
const LEAVE_EDITOR = '\u0003\u0018n';

/**
 * Resets a session to a prompt in root's home on its own host: opens it, stops running programs and leaves `ssh`.
 * Returns false if the host offers no terminal.
 */
export function resetSession(target: Pick<ScriptTarget, 'world' | 'apply'>, session: string): boolean {
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const state = target.world.shell.sessions[session];
    if (!state || state.mode === 'closed') {
      target.apply({ kind: 'shell.open', session, host: session });
      if (target.world.shell.sessions[session]?.mode === 'closed') return false;
    } else if (state.mode === 'keys') {
      target.apply({ kind: 'shell.type', session, data: LEAVE_EDITOR });
    } else if (state.mode !== 'prompt' || state.pendingInput !== '') {
      target.apply({ kind: 'shell.key', session, key: 'ctrl-c' });
    } else if (state.host !== state.home) {
      target.apply({ kind: 'shell.key', session, key: 'ctrl-d' });
    } else if (state.cwd !== '/root') {
      target.apply({ kind: 'shell.line', session, text: 'cd' });
    } else return true;
  }
  return false;
}
