/** Fills in each `ShortCourseStatus.astro`: the learner's result in the short course. */
import { type ShortCourseOutline, shortCourseProgress } from '#course/progress/short-course.ts';
import { fillPlaceholders } from '#i18n/placeholders.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';

interface StatusData {
  readonly outline: ShortCourseOutline;
  readonly templates: Readonly<Record<string, string>>;
}

export function initCompletionDisplay(): void {
  for (const line of document.querySelectorAll<HTMLElement>('[data-core]')) {
    const { outline, templates }: StatusData = JSON.parse(line.dataset.core ?? '');
    const draw = (): void => {
      const { lessons, skipped, isQuizPassed, minutesLeft } = shortCourseProgress(
        progressStore.record,
        outline,
      );
      const passed = lessons.done === lessons.total ? 'finished' : 'passed';
      const open = lessons.done + skipped < lessons.total ? 'open' : 'retry';
      const state = isQuizPassed ? passed : lessons.done + skipped > 0 ? open : 'new';
      const template = skipped > 0 ? `${templates[state]} ${templates.skipped}` : templates[state];
      const text = fillPlaceholders(template ?? '', { ...lessons, minutesLeft, skipped });
      if (line.textContent !== text) line.textContent = text;
      line.style.setProperty('--completion', `${(lessons.done * 100) / lessons.total}%`);
    };
    draw();
    progressStore.subscribe(draw);
  }
}
