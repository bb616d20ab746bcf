/** Fills in the recap and the practice button of `WaysIn.astro`. */
import { hasPractisedToday, START_FRAGMENT } from '#course/practice/today.ts';
import type { Lang } from '#i18n/language.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { type LessonSummary, practiceLabel, recapText } from '../landing/recap.ts';

interface RecapData {
  readonly lang: Lang;
  readonly lessons: readonly LessonSummary[];
}

export function drawRecap(): void {
  const line = document.querySelector<HTMLElement>('[data-recap]');
  const practice = document.querySelector<HTMLAnchorElement>('a[data-practice]');
  if (!line || !practice) return;
  const { lang, lessons }: RecapData = JSON.parse(line.dataset.recap ?? '');
  const { record } = progressStore;
  line.textContent = recapText(lang, record, lessons);
  line.hidden = !line.textContent;
  const isDone = hasPractisedToday(record, Date.now());
  practice.textContent = practiceLabel(lang, isDone);
  practice.hash = isDone ? '' : START_FRAGMENT;
  practice.hidden = Object.keys(record.sections).length === 0;
}
