/** Reads the saved progress of an assigned lab, drill or custom exercise, and converts it for a hand-in. */

import { isObject, parseJson } from '../base/json.ts';
import type { Task } from '../base/task.ts';
import { revisionIn } from '../exercise/revision.ts';
import { type Help, NO_HELP } from '../progress/help.ts';
import { readRun } from '../run/saved-run.ts';
import { type Moment, type TaskWork, workSchema } from './hand-in.ts';
import { journalOf } from './journal.ts';

/** The fields of a lab's link or a drill's attempt, with `help` and `answers` as JSON. */
type Fields = Readonly<Record<string, string>>;

/** Parses a JSON field. A damaged field counts as missing, so that the rest can still be handed in. */
function readField<Name extends 'help' | 'answers'>(fields: Fields, name: Name): TaskWork[Name] {
  const value = parseJson(fields[name] ?? '');
  return isObject(value) ? workSchema.safeParse({ [name]: value }).data?.[name] : undefined;
}

export const helpOf = (fields: Fields): Help => ({ ...NO_HELP, ...readField(fields, 'help') });

export const answersOf = (fields: Fields): NonNullable<TaskWork['answers']> =>
  readField(fields, 'answers') ?? {};

/** Parses the place in the journal where each step began, by step id. The id `_end` marks the end of the last step. */
function marksOf({ marks = '' }: Fields): Readonly<Record<string, Moment>> {
  const found = [...marks.matchAll(/([^~]+)\.(\d{1,15})-(\d{1,15})(?:~|$)/g)];
  return Object.fromEntries(
    found.map(([, step, position, atMs]) => [step, { position: Number(position), atMs: Number(atMs) }]),
  );
}

/** Returns `done` if a lab has reached its end or a ticket its debrief, even if the ticket was not solved. */
export function runStatusOf({ step, result }: Fields): 'started' | 'done' {
  return step === '_end' || result === 'closed' ? 'done' : 'started';
}

/**
 * Converts the saved fields to a hand-in's work on the task. The journal is omitted if the lab has no cluster or the
 * saved run cannot be read.
 */
export function* runWorkOf(fields: Fields): Task<TaskWork> {
  const read = fields.run === undefined ? undefined : yield* readRun(fields.run);
  return {
    ...(read?.ok && { journal: journalOf(read.run), marks: marksOf(fields) }),
    ...(fields.answer !== undefined && { cause: fields.answer }),
    ...(fields.revision !== undefined && { revision: revisionIn(fields) }),
    answers: answersOf(fields),
    help: helpOf(fields),
  };
}
