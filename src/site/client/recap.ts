/** Fills in the recap of `WaysIn.astro`. */
import type { Lang } from '../../i18n/language.ts';
import { recordStore } from '../../widgets/ui/record/store.ts';
import { dueCardsText, type LessonSummary, recapText } from '../landing/recap.ts';

interface RecapData {
  readonly lang: Lang;
  readonly lessons: readonly LessonSummary[];
}

export function drawRecap(): void {
  const line = document.querySelector<HTMLElement>('[data-recap]');
  const finished = line?.querySelector('span');
  const cards = line?.querySelector('a');
  if (!line || !finished || !cards) return;
  const { lang, lessons }: RecapData = JSON.parse(line.dataset.recap ?? '');
  finished.textContent = recapText(lang, recordStore.record, lessons);
  cards.textContent = dueCardsText(lang, recordStore.record, Date.now());
  cards.hidden = !cards.textContent;
  line.hidden = !finished.textContent && cards.hidden;
}
