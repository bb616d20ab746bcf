/** Shows the completion percentage of the course in the header, and the progress through the core in the sidebar. */
import { type CoreOutline, coreProgress } from '../../course/record/core-progress.ts';
import { coursePercent, type ModuleOutline } from '../../course/record/progress.ts';
import type { LearnerRecord } from '../../course/record/record.ts';
import { fillPlaceholders } from '../../i18n/placeholders.ts';
import { recordStore } from '../../widgets/ui/record/store.ts';

function drawCoursePercent(record: LearnerRecord): void {
  const link = document.querySelector<HTMLElement>('.site-progress');
  const label = link?.querySelector<HTMLElement>('[data-completion]');
  if (!link || !label) return;
  const modules: readonly ModuleOutline[] = JSON.parse(link.dataset.modules ?? '');
  const percent = coursePercent(record, modules);
  if (link.dataset.percent === String(percent)) return;
  label.textContent = fillPlaceholders(label.dataset.completion ?? '', { percent });
  label.hidden = percent === 0;
  link.dataset.percent = String(percent);
}

function drawCoreProgress(record: LearnerRecord): void {
  const line = document.querySelector<HTMLElement>('[data-core]');
  if (!line) return;
  const outline: CoreOutline = JSON.parse(line.dataset.core ?? '');
  const { lessons, minutesLeft } = coreProgress(record, outline);
  const template = line.dataset[minutesLeft > 0 ? 'open' : 'finished'] ?? '';
  line.textContent = fillPlaceholders(template, { ...lessons, minutesLeft });
  line.style.setProperty('--completion', `${(lessons.done * 100) / lessons.total}%`);
}

export function initCompletionDisplay(): void {
  const draw = (): void => {
    drawCoursePercent(recordStore.record);
    drawCoreProgress(recordStore.record);
  };
  draw();
  recordStore.subscribe(draw);
}
