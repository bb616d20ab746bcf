/** Draws the mastery of each module into the course map. */
import { type ModuleOutline, masteryOf } from '../../course/progress.ts';
import { recordStore } from '../../widgets/ui/record/store.ts';

function draw(): void {
  for (const item of document.querySelectorAll<HTMLElement>('.station[data-module]')) {
    const module: ModuleOutline = JSON.parse(item.dataset.module ?? '');
    const { percent } = masteryOf(recordStore.record, module);
    const label = item.querySelector<HTMLElement>('[data-mastery]');
    if (!label) continue;
    label.textContent = label.dataset.mastery?.replace('{percent}', String(percent)) ?? '';
    label.hidden = percent === 0;
    item.style.setProperty('--mastery', `${percent}%`);
    if (percent > 0) item.dataset.percent = String(percent);
    else delete item.dataset.percent;
  }
}

export function drawMastery(): void {
  draw();
  recordStore.subscribe(draw);
}
