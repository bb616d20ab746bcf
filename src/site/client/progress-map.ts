/** Fills in each `ShortCourseStatus.astro`: the learner's result in the short course. */
import { type ShortCourseOutline, shortCourseProgress } from '../../course/progress/short-course.ts';
import { fillPlaceholders } from '../../i18n/placeholders.ts';
import { progressStore } from '../../widgets/ui/progress/store.ts';

export function initCompletionDisplay(): void {
  const data = document.querySelector<HTMLElement>('[data-outline]')?.dataset.outline;
  if (!data) return;
  const outline: ShortCourseOutline = JSON.parse(data);
  const draw = (): void => {
    const { lessons, skipped, isQuizPassed, minutesLeft } = shortCourseProgress(
      progressStore.record,
      outline,
    );
    const passed = lessons.done === lessons.total ? 'finished' : 'passed';
    const open = lessons.done + skipped < lessons.total ? 'open' : 'retry';
    const state = isQuizPassed ? passed : lessons.done + skipped > 0 ? open : 'new';
    for (const line of document.querySelectorAll<HTMLElement>('[data-core]')) {
      const templates: Readonly<Record<string, string>> = JSON.parse(line.dataset.core ?? '');
      const text = [
        fillPlaceholders(templates[state] ?? '', { ...lessons, minutesLeft }),
        skipped > 0 && fillPlaceholders(templates.skipped ?? '', { skipped }),
      ]
        .filter(Boolean)
        .join(' ');
      if (line.textContent !== text) line.textContent = text;
      line.style.setProperty('--completion', `${(lessons.done * 100) / lessons.total}%`);
    }
  };
  draw();
  progressStore.subscribe(draw);
}
