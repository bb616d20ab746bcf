/** Parses the flash cards stored in the saved progress. */
import * as z from 'zod/mini';
import type { CardHistory } from './schedule.ts';

const moment = z.int().check(z.gte(0), z.lte(8.64e15));
const count = z.int().check(z.gte(0));

const historySchema = z.object({
  begun: moment,
  due: moment,
  last_review: moment,
  stability: z.number().check(z.gt(0)),
  difficulty: z.number().check(z.gte(1), z.lte(10)),
  elapsed_days: count,
  scheduled_days: count,
  learning_steps: count,
  reps: count,
  lapses: count,
  state: z.union([z.literal(1), z.literal(2), z.literal(3)]),
});

/** Parses a card's review history. If it is unreadable, only this card starts over. */
export function parseCardHistory(stored: unknown): CardHistory | undefined {
  return historySchema.safeParse(stored).data;
}
