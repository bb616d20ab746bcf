/** Changes to exam attempts. Each one is saved at once. */
import {
  type Attempt,
  attemptId,
  readAttempts,
  startAttempt,
  submitWritten,
  withAttempt,
  withChange,
} from '../../../course/exam/attempt.ts';
import { EXAM_MODULES } from '../../../course/exam/blueprint.ts';
import { drawExam } from '../../../course/exam/draw.ts';
import type { Questions } from '../../../course/quiz/round.ts';
import { loadBank } from '../../study/quiz/load-bank.ts';
import { addMissedCard } from '../../study/quiz/missed.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { recordStore } from '../../ui/record/store.ts';

export const newSeed = () => Math.floor(Math.random() * 2 ** 31);

export function changeAttempt(attempt: Attempt, change: (latest: Attempt) => Attempt): void {
  recordStore.update((record) => withChange(record, attemptId(attempt), change, Date.now()));
}

/** Rejects if the questions cannot be downloaded. */
export async function startExam(lang: Lang): Promise<void> {
  const bank = await loadBank(lang, EXAM_MODULES);
  const seed = newSeed();
  recordStore.update((record) => {
    const attempts = readAttempts(record);
    if (attempts.some(({ clock }) => clock)) return record;
    const last = attempts.at(-1);
    const nowMs = Math.max(Date.now(), (last?.startedAt ?? 0) + 1);
    return withAttempt(record, startAttempt(drawExam(bank, seed, last?.questions), seed, nowMs), nowMs);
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
