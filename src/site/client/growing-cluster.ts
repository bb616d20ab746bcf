/** Gives the cluster of `GrowingCluster.astro` the pieces of the lessons that the learner has done or may skip. */
import { skippableLessons } from '#course/progress/progress.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';

interface Growth {
  readonly pieces: readonly { readonly name: string; readonly lesson: string; readonly caption: string }[];
  /** The caption when no piece is missing. */
  readonly complete: string;
}

export function initGrowingCluster(): void {
  const figure = document.querySelector<HTMLElement>('[data-growing]');
  const caption = figure?.querySelector('figcaption');
  if (!figure || !caption) return;
  const { pieces, complete }: Growth = JSON.parse(figure.dataset.growing ?? '');
  const draw = (): void => {
    const skipped = skippableLessons(progressStore.record);
    const missing = pieces.filter(
      ({ lesson }) => !progressStore.get('lessons', lesson) && !skipped.includes(lesson),
    );
    for (const group of figure.querySelectorAll<SVGElement>('[data-piece]'))
      group.toggleAttribute(
        'data-missing',
        missing.some(({ name }) => name === group.dataset.piece),
      );
    caption.textContent = missing[0]?.caption ?? complete;
  };
  draw();
  progressStore.subscribe(draw);
}
