/**
 * Marks a lesson as read when the learner presses the button, follows the link to the next step, has answered all its
 * questions, or reaches its end after some reading time.
 */
import { withLessonRead } from '#course/progress/added-lessons.ts';
import { BUILD_A_CLUSTER_ID } from '#course/progress/progress.ts';
import { withEntry } from '#course/progress/saved-progress.ts';
import { requestPersistence } from '#widgets/ui/browser/persist.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { drawProgress } from './progress-marks.ts';
import { reportProgressProblems } from './progress-notice.ts';

/** The minimum time on the page before reaching the end counts as reading it. */
const MIN_READING_MS = 20_000;
/** Time for which the end of the lesson must stay in view. */
const END_IN_VIEW_MS = 2_000;

/** Starts tracking and keeps the read marks up to date. Call once per page. */
export function trackReadingProgress(): void {
  const lessonEnd = document.querySelector<HTMLElement>('[data-mark-read]');
  if (lessonEnd) trackLesson(lessonEnd);
  const draw = () => {
    drawProgress(progressStore.record);
    if (lessonEnd) renderReadButton(lessonEnd);
  };
  draw();
  progressStore.subscribe(draw);
  reportProgressProblems();
}

function renderReadButton(lessonEnd: HTMLElement): void {
  const button = lessonEnd.querySelector('button');
  const note = lessonEnd.querySelector<HTMLElement>('[data-done]');
  if (!button || !note) return;
  const isRead = progressStore.get('lessons', lessonEnd.dataset.markRead ?? '');
  const status = isRead ? (note.dataset[progressStore.problem ?? 'done'] ?? note.dataset.done ?? '') : '';
  button.textContent = (isRead ? button.dataset.unmark : button.dataset.mark) ?? '';
  // Setting the same text again would announce it again.
  if (note.textContent !== status) note.textContent = status;
  lessonEnd.hidden = false;
}

function trackLesson(lessonEnd: HTMLElement): void {
  const lesson = lessonEnd.dataset.markRead ?? '';
  let isUnmarkedByUser = false;
  const nowMs = Date.now();
  progressStore.update((record) =>
    withEntry(withEntry(record, 'place', 'lesson', lesson, nowMs), 'visits', lesson, nowMs, nowMs),
  );
  const required: readonly string[] = JSON.parse(lessonEnd.dataset.added ?? '[]');
  const mark = (): void => {
    if (!isUnmarkedByUser)
      progressStore.update((record) => withLessonRead(record, lesson, required, Date.now()));
  };
  // The note is live only at the button, so that an automatic mark does not interrupt the reading or a question.
  for (const [type, live] of [
    ['focusin', 'polite'],
    ['focusout', 'off'],
  ] as const)
    lessonEnd.addEventListener(type, () =>
      lessonEnd.querySelector('[data-done]')?.setAttribute('aria-live', live),
    );
  lessonEnd.querySelector('button')?.addEventListener('click', () => {
    isUnmarkedByUser = progressStore.get('lessons', lesson) === true;
    if (isUnmarkedByUser) return void progressStore.set('lessons', lesson, undefined);
    mark();
    requestPersistence({ isDeliberate: true });
  });
  markWhenSeen(lessonEnd, mark);
  markWhenAnswered(mark);
  const next = lessonEnd.parentElement?.querySelector<HTMLElement>('[data-next-step]');
  next?.addEventListener('click', () => {
    // A learner who returns to an unfinished "Build a cluster" has only looked something up.
    if (next.dataset.kind !== 'first-hour' || !progressStore.get('runs', `lab:${BUILD_A_CLUSTER_ID}`)) mark();
  });
}

/** Right or wrong makes no difference. A question's own listener has stored the answer before the event gets here. */
function markWhenAnswered(mark: () => void): void {
  const ids = [...document.querySelectorAll<HTMLElement>('.check')].map(
    ({ dataset }) => dataset.question ?? '',
  );
  document.addEventListener('submit', ({ target }) => {
    const isAnswer = target instanceof Element && target.closest('.check') !== null;
    if (isAnswer && ids.every((id) => progressStore.get('answers', id))) mark();
  });
}

function markWhenSeen(lessonEnd: HTMLElement, mark: () => void): void {
  const openedMs = performance.now();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const observer = new IntersectionObserver((entries) => {
    clearTimeout(timer);
    if (!entries.some((entry) => entry.isIntersecting)) return;
    const waitMs = Math.max(END_IN_VIEW_MS, MIN_READING_MS - (performance.now() - openedMs));
    timer = setTimeout(() => {
      observer.disconnect();
      mark();
    }, waitMs);
  });
  observer.observe(lessonEnd);
}
