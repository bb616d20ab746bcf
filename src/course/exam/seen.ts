/** The questions that a learner has already been asked, anywhere in the course. */

import { isObject } from '../base/json.ts';
import { listEntries, readEntry, type SavedProgress } from '../progress/saved-progress.ts';
import { isSectionValue } from '../progress/sections.ts';
import { missedCardId } from '../quiz/key.ts';
import { readAnswers } from '../quiz/question-work.ts';
import { parseRound } from '../quiz/saved-round.ts';
import { readAttempts } from './attempt.ts';

/** When each question key was last seen, in milliseconds since 1970. */
export type SeenQuestions = ReadonlyMap<string, number>;

const CARD_PREFIX = missedCardId('');

function keysIn(section: string, id: string, value: unknown): readonly string[] {
  if (!isObject(value)) return [];
  const key = typeof value.key === 'string' ? value.key : undefined;
  if (section === 'answers' || section === 'quizAnswers') return [key ?? id];
  if (section === 'cards') return id.startsWith(CARD_PREFIX) ? [key ?? id.slice(CARD_PREFIX.length)] : [];
  if (section === 'runs' && isSectionValue(section, value)) return Object.keys(readAnswers(value));
  const saved = section === 'quizzes' ? parseRound(value) : undefined;
  if (saved?.kind !== 'found') return [];
  const { queue, at, pass } = saved.round;
  // In a later pass, every question in the queue was already seen in the first.
  return pass > 1 ? queue : queue.slice(0, at + 1);
}

export function seenQuestions(record: SavedProgress): SeenQuestions {
  const seen = new Map<string, number>();
  const add = (keys: readonly string[], atMs: number) => {
    for (const key of keys) seen.set(key, Math.max(atMs, seen.get(key) ?? 0));
  };
  for (const [section, id, { at, value }] of listEntries(record)) add(keysIn(section, id, value), at);
  for (const { questions, startedAt } of readAttempts(record)) add(questions, startedAt);
  const placement = readEntry(record, 'placement', 'result');
  if (placement) add([...placement.right, ...placement.wrong, ...placement.unknown], placement.finishedAt);
  return seen;
}
