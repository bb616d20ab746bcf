/** Shows the learner's place on `CoursePath.astro`, and on the map below it. */
import {
  DRILLS_BEFORE_EXAM,
  finishedStops,
  type LearningPath,
  solvedDrills,
  stopOf,
} from '#course/progress/learning-path.ts';
import { nextStep } from '#course/progress/next-step.ts';
import { fillPlaceholders } from '#i18n/placeholders.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { drawProgress } from './progress-marks.ts';

interface PathData {
  readonly path: LearningPath;
  /** The texts for the number of solved drills. */
  readonly counts: Readonly<Record<'open' | 'finished', string>>;
}

/** Counts the ticks in each fold, and lists the modules' quizzes that concern this learner. */
function drawFolds(): void {
  drawProgress(progressStore.record);
  for (const count of document.querySelectorAll<HTMLElement>('[data-fold-done]')) {
    const done = count.closest('details')?.querySelectorAll('.map-row > a > .read-mark:not([hidden])').length;
    count.textContent = done ? fillPlaceholders(count.dataset.foldDone ?? '', { done }) : '';
  }
  for (const row of document.querySelectorAll<HTMLElement>('[data-module-quiz]')) {
    const id = row.dataset.moduleQuiz ?? '';
    const isBegun = progressStore.get('scores', id) ?? progressStore.get('quizzes', id);
    row.hidden = !isBegun && !window.quorateIsModulePackage;
  }
}

/** The tour ends with the path, so it is read once the path comes into view or the reader goes on. */
function trackTour(path: Element): void {
  const mark = (): unknown => progressStore.get('tour', 'read') ?? progressStore.set('tour', 'read', true);
  new IntersectionObserver((entries) => entries.some((one) => one.isIntersecting) && mark()).observe(path);
  document.querySelector('[data-next-step]')?.addEventListener('click', mark);
}

export function initPaths(): void {
  for (const nav of document.querySelectorAll<HTMLElement>('[data-path]')) {
    const { path, counts }: PathData = JSON.parse(nav.dataset.path ?? '');
    const drills = nav.querySelector('[data-stop=drills] p');
    const noDrills = drills?.textContent ?? '';
    const draw = (): void => {
      const { record } = progressStore;
      const finished = finishedStops(record, path);
      const next = nextStep(record, path);
      for (const [stop, isDone] of Object.entries(finished))
        nav.querySelector(`[data-stop=${stop}] .read-mark`)?.toggleAttribute('hidden', !isDone);
      for (const item of document.querySelectorAll<HTMLElement>('[data-stop], .map-row[data-step]')) {
        const isNext = item.dataset.stop === stopOf(next) || item.dataset.step === next.id;
        if (isNext && next.kind !== 'done') item.setAttribute('aria-current', 'step');
        else item.removeAttribute('aria-current');
      }
      drawFolds();
      const done = solvedDrills(record);
      const count = fillPlaceholders(counts[finished.drills ? 'finished' : 'open'], {
        done,
        total: DRILLS_BEFORE_EXAM,
      });
      if (drills) drills.textContent = done > 0 ? count : noDrills;
    };
    if (document.querySelector('[data-tour]')) trackTour(nav);
    draw();
    progressStore.subscribe(draw);
  }
}
