import type { ClusterScene } from '../scene/page-scenes.ts';

/**
 * Returns the session's command line that is waiting for a program to download, if any. Answers to a program's prompt
 * are never returned, because they may be passwords.
 */
export function pendingLine(scene: ClusterScene, session: string): string | undefined {
  const input = scene.pending.value?.find((one) => one.kind === 'shell.line' && one.session === session);
  const isCommand = scene.world?.shell.sessions[session]?.mode === 'prompt';
  return isCommand && input?.kind === 'shell.line' ? input.text : undefined;
}
