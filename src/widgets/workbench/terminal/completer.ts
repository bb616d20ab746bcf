/** Tab completion, whose code is downloaded on demand like that of the programs it completes. */
import type { CompletionResult, completeLine } from '#shell/lineeditor/completion.ts';
import { NotLoaded } from '#simulator/kernel/not-loaded.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';

let completion: typeof import('#shell/lineeditor/completion.ts') | undefined;

export async function loadCompletion(): Promise<void> {
  completion ??= await importWithRetry(() => import('#shell/lineeditor/completion.ts'));
}

/**
 * Completes a command line. Returns undefined if code must be downloaded first, and calls `onLoaded` once it has
 * arrived.
 */
export function tryComplete(
  args: Parameters<typeof completeLine>,
  onLoaded: () => void,
): CompletionResult | undefined {
  try {
    if (completion) return completion.completeLine(...args);
    void loadCompletion().then(onLoaded);
  } catch (error) {
    if (!(error instanceof NotLoaded)) throw error;
    void importWithRetry(error.load).then(onLoaded);
  }
  return undefined;
}

/** Starts downloading the programs of a line that is still being typed. */
export function prefetchWhileTyping(text: string): void {
  if (text.endsWith(' ')) completion?.prefetchPrograms(text);
}

/** Starts downloading the programs of a line that was entered before the shell had loaded. */
export async function prefetchLine(text: string): Promise<void> {
  await loadCompletion();
  completion?.prefetchPrograms(text);
}
