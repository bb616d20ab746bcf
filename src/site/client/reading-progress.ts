/**
 * Marks a lesson as read when the learner presses the button, follows the link to the next step, or reaches its end
 * after some reading time.
 */
import { withEntry } from '../../course/record/record.ts';
import { recordStore } from '../../widgets/ui/record/store.ts';
import { drawProgress } from './progress-marks.ts';
import { reportRecordProblems } from './progress-notice.ts';

/** The minimum time on the page before reaching the end counts as reading it. */
const LEAST_READING_MS = 20_000;
/** Time for which the end of the lesson must stay in view. */
const END_IN_VIEW_MS = 2_000;

/** Starts tracking and keeps the read marks up to date. Call once per page. */
export function followReading(): void {
  const end = document.querySelector<HTMLElement>('[data-mark-read]');
  if (end) followLesson(end);
  const draw = () => {
    drawProgress(recordStore.record);
    if (end) drawEnd(end);
  };
  draw();
  recordStore.subscribe(draw);
  reportRecordProblems();
}

function drawEnd(end: HTMLElement): void {
  const button = end.querySelector('button');
  const note = end.querySelector<HTMLElement>('[data-done]');
  if (!button || !note) return;
  const isRead = recordStore.get('lessons', end.dataset.markRead ?? '');
  const status = isRead ? (note.dataset[recordStore.problem ?? 'done'] ?? note.dataset.done ?? '') : '';
  button.textContent = (isRead ? button.dataset.unmark : button.dataset.mark) ?? '';
  // Setting the same text again would announce it again.
  if (note.textContent !== status) note.textContent = status;
  end.hidden = false;
}

function followLesson(end: HTMLElement): void {
  const lesson = end.dataset.markRead ?? '';
  let isTakenBack = false;
  const nowMs = Date.now();
  recordStore.update((record) =>
    withEntry(withEntry(record, 'place', 'lesson', lesson, nowMs), 'visits', lesson, nowMs, nowMs),
  );
  end.querySelector('button')?.addEventListener('click', () => {
    isTakenBack = recordStore.get('lessons', lesson) === true;
    recordStore.set('lessons', lesson, isTakenBack ? undefined : true);
  });
  const mark = (): void => {
    if (!isTakenBack) recordStore.set('lessons', lesson, true);
  };
  markWhenSeen(end, mark);
  const next = end.parentElement?.querySelector<HTMLElement>('[data-next-step]');
  next?.addEventListener('click', () => {
    // A learner who returns to the guided first hour has only looked something up.
    if (next.dataset.kind !== 'first-hour') mark();
  });
}

function markWhenSeen(end: HTMLElement, mark: () => void): void {
  const openedMs = performance.now();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const observer = new IntersectionObserver((entries) => {
    clearTimeout(timer);
    if (!entries.some((entry) => entry.isIntersecting)) return;
    const waitMs = Math.max(END_IN_VIEW_MS, LEAST_READING_MS - (performance.now() - openedMs));
    timer = setTimeout(() => {
      observer.disconnect();
      mark();
    }, waitMs);
  });
  observer.observe(end);
}
