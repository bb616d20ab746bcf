import { effect, untracked } from '@preact/signals';
import type { Input } from '../../../simulator/kernel/types.ts';
import type { ClusterScene } from './page-scenes.ts';

/** False for logins and terminal resizes, which the page sends by itself. */
export function isLearnerInput({ kind }: Input): boolean {
  return kind !== 'shell.open' && kind !== 'shell.resize';
}

/** Calls back for each new input, also one that replaces the future after a rewind; never for an undo or a replay. */
export function onLearnerInput(scene: ClusterScene, listener: (input: Input) => void): () => void {
  const read = () => ({ run: scene.runs.peek() + scene.restores.peek(), entries: scene.run?.entries });
  let known = read();
  return effect(() => {
    scene.version.value;
    scene.generation.value;
    const before = known;
    known = read();
    if (known.run !== before.run || scene.isLed.peek()) return;
    const added = known.entries?.filter((entry, index) => entry !== before.entries?.[index]) ?? [];
    for (const { input } of added) if (isLearnerInput(input)) untracked(() => listener(input));
  });
}
