/** An outline of the script as plain data, for the caption and seek bar before the simulator has loaded. */
import type { Step } from '#course/exercise/exercise.ts';

export type OutlineStep = Pick<Step, 'id' | 'title' | 'task' | 'chapter'>;

export interface ShownStep extends OutlineStep {
  /** Index in the whole script. */
  readonly index: number;
  /** One-based position among the shown steps. */
  readonly number: number;
}

interface Chapter<Shown> {
  readonly title: string | undefined;
  readonly steps: readonly [Shown, ...Shown[]];
}

export function outlineOf(steps: readonly OutlineStep[]): readonly OutlineStep[] {
  return steps.map(({ id, title, task, chapter }) => ({ id, title, task, ...(chapter && { chapter }) }));
}

/**
 * Returns the steps whose indexes are in `chosen`, in that order. Each gets its chapter's title, even if the chapter's
 * first step, which carries the title, is skipped.
 */
export function shownSteps(outline: readonly OutlineStep[], chosen: readonly number[]): readonly ShownStep[] {
  return chosen.flatMap((index, position) => {
    const chapter = outline.slice(0, index + 1).findLast((step) => step.chapter)?.chapter;
    const step = outline[index];
    return step ? { ...step, chapter, index, number: position + 1 } : [];
  });
}

export function chaptersOf<Shown extends ShownStep>(steps: readonly Shown[]): readonly Chapter<Shown>[] {
  const chapters: { title: string | undefined; steps: [Shown, ...Shown[]] }[] = [];
  for (const step of steps) {
    const last = chapters.at(-1);
    if (last && last.title === step.chapter) last.steps.push(step);
    else chapters.push({ title: step.chapter, steps: [step] });
  }
  return chapters;
}

/** The shown step at `index` or the next one in the script, or else the one that is played last. */
export function stepAt<Shown extends ShownStep>(steps: readonly Shown[], index: number): Shown | undefined {
  return steps.toSorted((a, b) => a.index - b.index).find((step) => step.index >= index) ?? steps.at(-1);
}

/** The step with which the demo opens if the page asks for the one at index `from`. */
export function openingStep(steps: readonly ShownStep[], from: number): ShownStep | undefined {
  return from === 0 ? steps[0] : stepAt(steps, from);
}

/** Returns where a key press on the seek bar moves from step `index`: to the start of a step, or to the last result. */
export function targetAfterKey(
  key: string,
  steps: readonly ShownStep[],
  index: number,
): readonly [index: number, keepsResult?: boolean] | undefined {
  const current = stepAt(steps, index)?.number ?? 1;
  const starts = chaptersOf(steps).map((chapter) => chapter.steps[0].number);
  const end = steps.length + 1;
  const number = {
    ArrowRight: current + 1,
    ArrowUp: current + 1,
    ArrowLeft: current - 1,
    ArrowDown: current - 1,
    PageUp: starts.find((start) => start > current) ?? end,
    PageDown: starts.findLast((start) => start < current) ?? 1,
    Home: 1,
    End: end,
  }[key];
  if (number === undefined) return undefined;
  const step = steps[Math.max(0, number - 1)];
  return step ? [step.index] : [(steps.at(-1)?.index ?? 0) + 1, true];
}
