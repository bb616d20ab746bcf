/** Draws how much of each module is done into the course map. */
import { completionOf, type ModuleOutline } from '../../course/progress.ts';
import { recordStore } from '../../widgets/ui/record/store.ts';

function draw(): void {
  const { record } = recordStore;
  for (const item of document.querySelectorAll<HTMLElement>('.station[data-module]')) {
    const module: ModuleOutline = JSON.parse(item.dataset.module ?? '');
    const { percent } = completionOf(record, module);
    const label = item.querySelector<HTMLElement>('[data-completion]');
    if (!label) continue;
    label.textContent = label.dataset.completion?.replace('{percent}', String(percent)) ?? '';
    label.hidden = percent === 0;
    item.style.setProperty('--completion', `${percent}%`);
    if (percent > 0) item.dataset.percent = String(percent);
    else delete item.dataset.percent;
  }
}

export function drawCompletion(): void {
  draw();
  recordStore.subscribe(draw);
}
