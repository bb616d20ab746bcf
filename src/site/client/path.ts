/** Shows the learner's place on `CoursePath.astro`, and on the map below it. */
import {
  DRILLS_BEFORE_EXAM,
  finishedStops,
  type LearningPath,
  solvedDrills,
  stopOf,
} from '../../course/record/learning-path.ts';
import { nextStep } from '../../course/record/next-step.ts';
import { fillPlaceholders } from '../../i18n/placeholders.ts';
import { recordStore } from '../../widgets/ui/record/store.ts';

interface PathData {
  readonly path: LearningPath;
  /** The texts for the number of solved drills. */
  readonly counts: Readonly<Record<'open' | 'finished', string>>;
}

export function initPaths(): void {
  for (const nav of document.querySelectorAll<HTMLElement>('[data-path]')) {
    const { path, counts }: PathData = JSON.parse(nav.dataset.path ?? '');
    const drills = nav.querySelector('[data-stop=drills] p');
    const noDrills = drills?.textContent ?? '';
    const draw = (): void => {
      const { record } = recordStore;
      const finished = finishedStops(record, path);
      const next = nextStep(record, path);
      for (const [stop, isDone] of Object.entries(finished))
        nav.querySelector(`[data-stop=${stop}] .read-mark`)?.toggleAttribute('hidden', !isDone);
      for (const item of document.querySelectorAll<HTMLElement>('[data-stop], .map-row[data-step]')) {
        const isNext = item.dataset.stop === stopOf(next) || item.dataset.step === next.id;
        if (isNext && next.kind !== 'done') item.setAttribute('aria-current', 'step');
        else item.removeAttribute('aria-current');
      }
      const done = solvedDrills(record);
      const count = fillPlaceholders(counts[finished.drills ? 'finished' : 'open'], {
        done,
        total: DRILLS_BEFORE_EXAM,
      });
      if (drills) drills.textContent = done > 0 ? count : noDrills;
    };
    draw();
    recordStore.subscribe(draw);
  }
}
