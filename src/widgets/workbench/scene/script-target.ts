/** Adapts a scene so that demo and lab scripts can run against it. */
import type { ScriptTarget } from '#course/script/target.ts';
import type { ClusterScene } from './page-scenes.ts';

export function scriptTargetOf(scene: ClusterScene): ScriptTarget {
  return {
    get world() {
      if (!scene.world) throw new Error('The play began before its cluster was there.');
      return scene.world;
    },
    apply: (input) => scene.apply(input),
    mark: () => scene.mark(),
    returnTo: (mark) => scene.returnTo(mark),
  };
}

/** Lets the page draw before the next long piece of work. */
export function yieldToPage(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve));
}
