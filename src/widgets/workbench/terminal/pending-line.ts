/** The command line that waits for the download of a program. */
import type { ClusterScene } from '../scene/page-scenes.ts';

/** Undefined if there is none. The answer to a question is never returned: it may be a password. */
export function pendingLine(scene: ClusterScene, session: string): string | undefined {
  const input = scene.pending.value?.find((one) => one.kind === 'shell.line' && one.session === session);
  const isCommand = scene.world?.shell.sessions[session]?.mode === 'prompt';
  return isCommand && input?.kind === 'shell.line' ? input.text : undefined;
}
