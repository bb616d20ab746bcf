/**
 * Keeps the draft of "Make an exercise" in sync with its simulator run. Loads and saves both, and drops any marks (the
 * points where the exercise starts and each step ends) that an undo has removed from the run.
 */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { marksWithin } from '#course/make-exercise/marks.ts';
import { useConfirm } from '../../ui/controls/useConfirm.tsx';
import { ownExercises } from '../../ui/files/document-store.ts';
import { partInAddress, writePart } from '../../ui/frame/address.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { resetTabs } from '../../workbench/browser.ts';
import { RUN_FIELD } from '../../workbench/scene/linked-run.ts';
import { asOwner } from '../../workbench/scene/owner.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { useExercise } from '../../workbench/useExercise.ts';
import {
  asImported,
  type Draft,
  type DraftWithRun,
  EMPTY_DRAFT,
  readDraft,
  readDraftRun,
  storeDraft,
  storeDraftRun,
  withMarks,
} from './draft.ts';
import { importedDraft } from './saved-exercises.ts';
import { makeExerciseTexts } from './texts.ts';

/** The name of this page's scene, also used as its key in links and storage. */
export const MAKE_EXERCISE_SCENE = 'maker';

export interface DraftSession {
  readonly draft: Draft;
  /** Whether an undo or reset has just removed the marked start or the end of a step from the run. */
  readonly hasLostMark: boolean;
  /** The question that is asked before the draft and its run are replaced. */
  readonly dialog: ComponentChildren;
  update(changes: Partial<Draft>): void;
  startNew(): void;
}

function linkedRun(): string | undefined {
  const part = partInAddress(MAKE_EXERCISE_SCENE);
  return part.kind === 'absent' ? undefined : (part.kind === 'fields' && part.fields[RUN_FIELD]) || '';
}

const hasEntries = ({ marks, words }: Draft) =>
  marks.length > 0 || words.title !== '' || words.steps.length > 0;

export function useDraft(scene: ClusterScene): DraftSession {
  const [state, setState] = useState({ draft: EMPTY_DRAFT, hasLostMark: false });
  const text = makeExerciseTexts(useLang());
  const { askFirst, dialog } = useConfirm();
  const latest = useRef(state.draft);
  /** The value of `scene.runs` for the run that the marks belong to. */
  const markedRun = useRef(1);
  const replace = (draft: Draft, hasLostMark = false) => {
    latest.current = draft;
    setState({ draft, hasLostMark });
    asOwner(scene, () => storeDraft(draft));
  };
  const session = useExercise({
    scene,
    name: MAKE_EXERCISE_SCENE,
    isFree: true,
    store: {
      key: MAKE_EXERCISE_SCENE,
      saved: () => [readDraft(), readDraftRun()],
      read() {
        const run = readDraftRun();
        return run === undefined ? undefined : { [RUN_FIELD]: run };
      },
      write: (fields) => storeDraftRun(fields[RUN_FIELD] ?? ''),
    },
  });
  const dropLink = () => writePart(MAKE_EXERCISE_SCENE, null);
  const adopt = async ({ draft, run }: DraftWithRun) => {
    // The trainer has agreed to lose the run together with the draft.
    scene.guard.release();
    if (run === undefined) {
      // Without marks, the reset is not reported as the loss of one.
      replace(draft);
      resetTabs(scene);
      await scene.reset();
    }
    if (run === undefined || (await scene.open(run, true))) {
      markedRun.current = scene.runs.peek();
      replace(draft);
      session.save();
    }
    dropLink();
  };
  const offer = async (next: DraftWithRun) => {
    await session.open();
    const { stage, id = '' } = latest.current;
    const isSaved = stage === 'share' && ownExercises.ids().includes(id);
    const question = {
      title: text('offer.title'),
      warning: text(isSaved ? 'offer.saved' : 'offer.warning'),
      action: text('offer.accept'),
    };
    askFirst(
      (hasEntries(latest.current) || scene.guard.wouldLose()) && question,
      () => adopt(next),
      dropLink,
    );
  };

  useEffect(() => {
    latest.current = readDraft();
    setState({ draft: latest.current, hasLostMark: false });
    const run = linkedRun();
    if (run !== undefined) void offer({ draft: EMPTY_DRAFT, run });
  }, []);

  const imported = importedDraft.value;
  useEffect(() => {
    if (!imported) return;
    importedDraft.value = undefined;
    scrollTo(0, 0);
    void offer({ ...imported, draft: asImported(imported.draft) });
  }, [imported]);

  const generation = scene.generation.value;
  useEffect(() => {
    const { run } = scene;
    const draft = latest.current;
    if (!run) return;
    const isSameRun = scene.runs.peek() === markedRun.current;
    const count = isSameRun ? marksWithin(draft.marks, { ...run, startMs: scene.startMs.peek() }).length : 0;
    markedRun.current = scene.runs.peek();
    if (count < draft.marks.length) replace(withMarks(draft, count), true);
    if (!isSameRun) session.save();
  }, [generation]);

  return {
    ...state,
    dialog,
    startNew: () => void offer({ draft: EMPTY_DRAFT }),
    update(changes) {
      if (changes.marks) session.save();
      replace({ ...latest.current, ...changes });
    },
  };
}
