/** Actions that start and update exam attempts. Each change is saved to the saved progress at once. */

import type { TicketEntry } from '#course/drill/tickets.ts';
import {
  type Attempt,
  attemptId,
  readAttempts,
  startAttempt,
  submitWritten,
  withAttempt,
  withAttemptChange,
} from '#course/exam/attempt.ts';
import { EXAM_MODULES } from '#course/exam/blueprint.ts';
import { drawExam } from '#course/exam/draw.ts';
import {
  currentIncident,
  drawIncident,
  incidentsOf,
  nameCause,
  startIncident,
} from '#course/exam/incidents.ts';
import { seenQuestions } from '#course/exam/seen.ts';
import { withDrillHelp } from '#course/progress/drills.ts';
import type { Questions } from '#course/quiz/round.ts';
import type { Lang } from '#i18n/language.ts';
import { loadBank } from '../../study/quiz/load-bank.ts';
import { addMissedCard } from '../../study/quiz/missed.ts';
import { progressStore } from '../../ui/progress/store.ts';

export const newSeed = () => Math.floor(Math.random() * 2 ** 31);

/**
 * Returns a key that identifies the exam part in progress, such as the cluster build or an incident (a
 * troubleshooting ticket).
 */
const openPartKey = (attempt: Attempt) =>
  attempt.clock && `exam:${attemptId(attempt)} ${attempt.practical?.seed} ${incidentsOf(attempt).length}`;

/**
 * The key of the exam part that this browser tab was opened with or has started, as opposed to one started in another
 * tab.
 */
let partKeyOfThisTab: string | undefined;

/** Records that this browser tab is working on the attempt's open part. */
export function enterPart(attempt: Attempt): void {
  partKeyOfThisTab = openPartKey(attempt);
}

/**
 * Returns the attempt store members that identify the exam part in progress and read its saved simulator run. `runOf`
 * selects that run from the attempt.
 */
export function examPartStore(attempt: Attempt, runOf: (latest: Attempt) => string | undefined) {
  return {
    key: openPartKey(attempt) ?? '',
    isBegunElsewhere: openPartKey(attempt) !== partKeyOfThisTab,
    saved() {
      const latest = readAttempts(progressStore.record).find(
        ({ startedAt }) => startedAt === attempt.startedAt,
      );
      return latest && { run: runOf(latest) };
    },
  };
}

export function changeAttempt(attempt: Attempt, change: (latest: Attempt) => Attempt): void {
  const apply = (latest: Attempt) => {
    const changed = change(latest);
    if (openPartKey(changed) !== openPartKey(latest)) enterPart(changed);
    return changed;
  };
  progressStore.update((record) => withAttemptChange(record, attemptId(attempt), apply, Date.now()));
}

/**
 * Draws the questions and starts a new attempt, unless one is already running. Rejects if the questions cannot be
 * downloaded.
 */
export async function startExam(lang: Lang): Promise<void> {
  const bank = await loadBank(lang, EXAM_MODULES);
  const seed = newSeed();
  progressStore.update((record) => {
    const attempts = readAttempts(record);
    if (attempts.some(({ clock }) => clock)) return record;
    const last = attempts.at(-1);
    const nowMs = Math.max(Date.now(), (last?.startedAt ?? 0) + 1);
    const questions = drawExam(bank, seed, seenQuestions(record));
    return withAttempt(record, startAttempt(questions, seed, nowMs), nowMs);
  });
}

/** Grades the answers and turns the wrong ones into flash cards. */
export function finishWritten(attempt: Attempt, questions: Questions): void {
  let missed: readonly string[] = [];
  changeAttempt(attempt, (latest) => {
    const submitted = submitWritten(latest, questions, Date.now());
    if (!latest.written) missed = submitted.written?.missed.filter((key) => key in latest.answers) ?? [];
    return submitted;
  });
  for (const key of missed) addMissedCard(key);
}

export function beginIncident(attempt: Attempt, tickets: readonly TicketEntry[]): void {
  changeAttempt(attempt, (latest) => {
    const drawn = drawIncident(latest, tickets, progressStore.record);
    return drawn ? startIncident(latest, drawn, Date.now()) : latest;
  });
}

/**
 * Saves the cause that the learner named for the open incident. Also records the drill's solution as seen, because
 * the debrief that follows shows it.
 */
export function answerIncident(attempt: Attempt, answer: string, cause: string): void {
  const drill = currentIncident(attempt)?.drill;
  changeAttempt(attempt, (latest) => nameCause(latest, answer, cause, Date.now()));
  if (drill) progressStore.update((record) => withDrillHelp(record, drill, 'solutions', Date.now()));
}
