/**
 * Stores the unfinished exercise that a trainer is recording in "Make an exercise". The draft is saved with its
 * simulator run, separately from the saved progress.
 */
import * as z from 'zod/mini';
import { parseJson } from '#course/base/json.ts';
import { draftFile } from '#course/files/draft-file.ts';
import { readStored, storeOrReport } from '../../ui/frame/unsaved.ts';

const DRAFT_KEY = 'quorate.presenter.maker';
const RUN_KEY = 'quorate.presenter.maker.run';

const count = z.int().check(z.gte(0));

const draftSchema = z.object({
  version: z.literal(1),
  stage: z.enum(['build', 'solve', 'goals', 'texts', 'check', 'share']),
  /** The marked points in the recorded run: the start of the exercise, and then the end of each step. */
  marks: z.array(z.object({ position: count, afterMs: count })),
  /** The goal checks chosen for each step, as JSON strings; null for a step that still uses the suggested goal. */
  goals: z.array(z.nullable(z.array(z.string()))),
  kind: z.enum(['lab', 'drill']),
  words: z.object({
    title: z.string(),
    steps: z.readonly(
      z.array(
        z.object({
          title: z.string(),
          task: z.string(),
          hints: z.string(),
          /** The trainer's wording of goals, by `goalKey`. */
          goals: z.optional(z.record(z.string(), z.string())),
        }),
      ),
    ),
  }),
  /** The id of the saved exercise, once there is one, so that a later check replaces the saved version. */
  id: z.optional(z.string()),
});

export type Draft = Readonly<z.infer<typeof draftSchema>>;

export const EMPTY_DRAFT: Draft = {
  version: 1,
  stage: 'build',
  marks: [],
  goals: [],
  kind: 'lab',
  words: { title: '', steps: [] },
};

const fileSchema = z.object({ draft: draftSchema, run: z.optional(z.string()) });

export type DraftWithRun = z.infer<typeof fileSchema>;

export const exerciseDraftFile = draftFile('exercise', fileSchema);

/** Writes the draft or its run to browser storage. If that fails, the user is offered an export that contains both. */
function store(key: string, text: string): void {
  storeOrReport(key, text, exerciseDraftFile.name, () =>
    exerciseDraftFile.write({ draft: readDraft(), run: readDraftRun() }),
  );
}

/**
 * Clears an imported draft's id, which may belong to another exercise in this browser. The draft must be checked and
 * saved again.
 */
export function asImported(draft: Draft): Draft {
  return { ...draft, id: undefined, stage: draft.stage === 'share' ? 'texts' : draft.stage };
}

export function readDraft(): Draft {
  return draftSchema.safeParse(parseJson(readStored(DRAFT_KEY) ?? '')).data ?? EMPTY_DRAFT;
}

export function storeDraft(draft: Draft): void {
  store(DRAFT_KEY, JSON.stringify(draft));
}

export function readDraftRun(): string | undefined {
  return readStored(RUN_KEY);
}

export function storeDraftRun(run: string): void {
  store(RUN_KEY, run);
}

/**
 * Returns a copy of the draft that is back in a recording stage and keeps its texts, goals and first `count` marks.
 * If `count` is 0, the id is cleared too, so that it is saved as a new exercise.
 */
export function withMarks(draft: Draft, count: number): Draft {
  return {
    ...draft,
    stage: count === 0 ? 'build' : 'solve',
    marks: draft.marks.slice(0, count),
    id: count === 0 ? undefined : draft.id,
  };
}
