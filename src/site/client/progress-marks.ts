/** Shows the marks of `ItemLink.astro`: on finished lessons, labs and passed quizzes, and on lessons that can be skipped. */
import { isPartQuizPassed, skippableLessons } from '#course/progress/progress.ts';
import { readEntry, type SavedProgress } from '#course/progress/saved-progress.ts';
import type { Section } from '#course/progress/sections.ts';

export function drawProgress(record: SavedProgress): void {
  const skipped = skippableLessons(record);
  for (const link of document.querySelectorAll<HTMLElement>('a[data-lesson]')) {
    const { lesson: id = '', section = 'lessons', modules } = link.dataset;
    const isDone =
      section === 'scores'
        ? isPartQuizPassed(record, id, modules?.split(' ') ?? [])
        : readEntry(record, section as Section, id) !== undefined;
    link.querySelector('.read-mark')?.toggleAttribute('hidden', !isDone);
    link.querySelector('.skip-mark')?.toggleAttribute('hidden', isDone || !skipped.includes(id));
  }
}
