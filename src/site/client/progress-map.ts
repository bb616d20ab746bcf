/** Shows the completion percentage of the course in the header, and of each module in the course map. */
import { completionOf, coursePercent, type ModuleOutline } from '../../course/record/progress.ts';
import { fillPlaceholders } from '../../i18n/placeholders.ts';
import { recordStore } from '../../widgets/ui/record/store.ts';

function showPercent(parent: HTMLElement, percent: number): void {
  const label = parent.querySelector<HTMLElement>('[data-completion]');
  if (!label || parent.dataset.percent === String(percent)) return;
  label.textContent = fillPlaceholders(label.dataset.completion ?? '', { percent });
  label.hidden = percent === 0;
  parent.dataset.percent = String(percent);
  parent.style.setProperty('--completion', `${percent}%`);
}

export function initCompletionDisplay(): void {
  const link = document.querySelector<HTMLElement>('.site-progress');
  if (!link) return;
  const modules: readonly ModuleOutline[] = JSON.parse(link.dataset.modules ?? '');
  const items = document.querySelectorAll<HTMLElement>('.station');
  const draw = (): void => {
    showPercent(link, coursePercent(recordStore.record, modules));
    for (const item of items) {
      const module = modules.find(({ slug }) => slug === item.dataset.module);
      if (module) showPercent(item, completionOf(recordStore.record, module).percent);
    }
  };
  draw();
  recordStore.subscribe(draw);
}
