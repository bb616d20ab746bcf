import { effect, untracked } from '@preact/signals';
import type { Input } from '#simulator/kernel/types.ts';
import type { ClusterScene } from './page-scenes.ts';

/** Whether an input came from the learner. Logins and terminal resizes do not: the page sends them automatically. */
export function isLearnerInput({ kind }: { readonly kind: string }): boolean {
  return kind !== 'shell.open' && kind !== 'shell.resize';
}

/**
 * Calls `listener` for each new input of the learner, including one made after a rewind, but never for an undo or a
 * replay. Returns a function that unsubscribes.
 */
export function onLearnerInput(scene: ClusterScene, listener: (input: Input) => void): () => void {
  const read = () => ({ run: scene.runs.peek() + scene.restores.peek(), entries: scene.run?.entries });
  let lastState = read();
  return effect(() => {
    scene.version.value;
    scene.generation.value;
    const before = lastState;
    lastState = read();
    if (lastState.run !== before.run || scene.isLed.peek()) return;
    const added = lastState.entries?.filter((entry, index) => entry !== before.entries?.[index]) ?? [];
    for (const { input } of added) if (isLearnerInput(input)) untracked(() => listener(input));
  });
}
