/** Shows the progress on the learner's route in the header, and the progress through the core in the sidebar. */
import { type CoreOutline, coreCountOnRoute, coreProgress } from '../../course/record/core-progress.ts';
import { coursePercent, type ModuleOutline } from '../../course/record/progress.ts';
import type { LearnerRecord } from '../../course/record/record.ts';
import { fillPlaceholders } from '../../i18n/placeholders.ts';
import { recordStore } from '../../widgets/ui/record/store.ts';

function drawRouteProgress(record: LearnerRecord): void {
  const link = document.querySelector<HTMLElement>('.site-progress');
  const label = link?.querySelector<HTMLElement>('[data-completion]');
  if (!link || !label) return;
  const modules: readonly ModuleOutline[] = JSON.parse(link.dataset.modules ?? '');
  const percent = coursePercent(record, modules);
  const core = coreCountOnRoute(record, JSON.parse(link.dataset.coreLessons ?? ''), modules);
  const text = fillPlaceholders(label.dataset[core ? 'count' : 'completion'] ?? '', { percent, ...core });
  if (label.textContent !== text) label.textContent = text;
  label.hidden = core ? core.done === 0 : percent === 0;
}

function drawCoreProgress(record: LearnerRecord): void {
  const line = document.querySelector<HTMLElement>('[data-core]');
  if (!line) return;
  const outline: CoreOutline = JSON.parse(line.dataset.core ?? '');
  const { lessons, isQuizPassed, minutesLeft } = coreProgress(record, outline);
  const end = isQuizPassed ? 'finished' : 'retry';
  const template = line.dataset[minutesLeft > 0 ? 'open' : end] ?? '';
  line.textContent = fillPlaceholders(template, { ...lessons, minutesLeft });
  line.style.setProperty('--completion', `${(lessons.done * 100) / lessons.total}%`);
}

export function initCompletionDisplay(): void {
  const draw = (): void => {
    drawRouteProgress(recordStore.record);
    drawCoreProgress(recordStore.record);
  };
  draw();
  recordStore.subscribe(draw);
}
