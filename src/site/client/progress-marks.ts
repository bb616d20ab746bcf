/** Shows the marks of `ItemLink.astro`: on finished lessons, labs and passed quizzes, and on lessons that can be skipped. */
import { isPartQuizPassed, skippableLessons } from '../../course/record/progress.ts';
import { type LearnerRecord, readEntry } from '../../course/record/record.ts';
import type { Section } from '../../course/record/sections.ts';
import { fillPlaceholders } from '../../i18n/placeholders.ts';

export function drawProgress(record: LearnerRecord): void {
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
  for (const count of document.querySelectorAll<HTMLElement>('[data-fold-done]')) {
    const done = count.closest('details')?.querySelectorAll('.map-row > a > .read-mark:not([hidden])').length;
    count.textContent = done ? fillPlaceholders(count.dataset.foldDone ?? '', { done }) : '';
  }
  for (const row of document.querySelectorAll<HTMLElement>('[data-module-quiz]')) {
    const id = row.dataset.moduleQuiz ?? '';
    row.hidden = !(
      window.quorateIsModulePackage ||
      readEntry(record, 'scores', id) ||
      readEntry(record, 'quizzes', id)
    );
  }
}
