/** The exercise that is being made. Its run is stored beside it, apart from the learner record. */
import * as z from 'zod/mini';
import { parseJson } from '../../../course/parse-json.ts';
import { remembered } from '../../ui/browser/browser-memory.ts';
import { storeOrReport } from '../../ui/frame/unsaved.ts';

const DRAFT_KEY = 'quorate.presenter.maker';
const RUN_KEY = 'quorate.presenter.maker.run';

const count = z.int().check(z.gte(0));

const draftSchema = z.object({
  version: z.literal(1),
  stage: z.enum(['build', 'solve', 'goals', 'texts', 'check', 'share']),
  /** The start, and then the end of each step. */
  marks: z.array(z.object({ position: count, afterMs: count })),
  /** By step: the chosen checks as JSON, or null while the suggestion stands. */
  goals: z.array(z.nullable(z.array(z.string()))),
  kind: z.enum(['lab', 'drill']),
  words: z.object({
    title: z.string(),
    steps: z.readonly(z.array(z.object({ title: z.string(), task: z.string(), hints: z.string() }))),
  }),
  /** Set once it is kept, so that checking it again replaces it. */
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

export function readDraft(): Draft {
  return draftSchema.safeParse(parseJson(remembered(DRAFT_KEY) ?? '')).data ?? EMPTY_DRAFT;
}

export function storeDraft(draft: Draft): void {
  storeOrReport(DRAFT_KEY, JSON.stringify(draft));
}

export function readDraftRun(): string | undefined {
  return remembered(RUN_KEY) ?? undefined;
}

export function storeDraftRun(run: string): void {
  storeOrReport(RUN_KEY, run);
}

/** Goes back to the recording with its first marks. The texts stay; without a start, it is another exercise. */
export function withMarks(draft: Draft, count: number): Draft {
  return {
    ...draft,
    stage: count === 0 ? 'build' : 'solve',
    marks: draft.marks.slice(0, count),
    goals: draft.goals.slice(0, Math.max(0, count - 1)),
    id: count === 0 ? undefined : draft.id,
  };
}
