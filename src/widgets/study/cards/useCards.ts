/**
 * Returns the flash cards' review schedule from the learner record, the wrongly answered quiz questions that have
 * become cards, and actions to rate a card and to reset the schedule.
 */
import { useEffect, useMemo, useState } from 'preact/hooks';
import { scheduleOf } from '../../../course/cards/due.ts';
import { missedKeyOf, parseCardHistory } from '../../../course/cards/saved-cards.ts';
import { type Grade, withGrade } from '../../../course/cards/schedule.ts';
import type { CardSchedule } from '../../../course/cards/today.ts';
import type { Questions } from '../../../course/quiz/round.ts';
import { readSection, withEntry } from '../../../course/record/record.ts';
import type { Lang } from '../../../i18n/language.ts';
import { recordStore } from '../../ui/record/store.ts';
import { useRecord } from '../../ui/record/useRecord.ts';
import { loadQuestions } from '../quiz/load-bank.ts';

export function useCards(lang: Lang, modules: readonly string[]) {
  const { record, isLoaded } = useRecord();
  const { memory, nowMs } = useMemo<{ memory: CardSchedule; nowMs: number }>(() => {
    const nowMs = Date.now();
    return { memory: scheduleOf(record, nowMs), nowMs };
  }, [record, isLoaded]);
  const keys = Object.values(memory).flatMap((card) => missedKeyOf(card) ?? []);
  const [questions, setQuestions] = useState<Questions>();
  const [notice, setNotice] = useState<'failed' | 'forgotten'>();
  useEffect(() => {
    if (!isLoaded) return;
    loadQuestions(lang, modules, keys).then(setQuestions, () => {
      setQuestions((known) => known ?? new Map());
      setNotice('failed');
    });
  }, [isLoaded, keys.toSorted().join()]);

  return {
    memory,
    nowMs,
    notice,
    read: [...readSection(record, 'lessons').keys()],
    isReady: questions !== undefined,
    missed: keys.flatMap((key) => questions?.get(key) ?? []),
    answer: (id: string, grade: Grade) => {
      const stored = recordStore.get('cards', id);
      recordStore.set('cards', id, { ...stored, ...withGrade(parseCardHistory(stored), grade, Date.now()) });
      setNotice(undefined);
    },
    forgetAll: () => {
      recordStore.update((latest) =>
        [...readSection(latest, 'cards').keys()].reduce(
          (rest, id) => withEntry(rest, 'cards', id, undefined, Date.now()),
          latest,
        ),
      );
      setNotice('forgotten');
    },
  };
}
