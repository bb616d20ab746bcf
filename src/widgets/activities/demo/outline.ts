/** An outline of the script as plain data, for the caption and seek bar before the simulator has loaded. */
import type { Step } from '../../../course/exercise/exercise.ts';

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
 * Returns the steps whose indexes are in `chosen`. Each gets its chapter's title, even if the chapter's first step,
 * which carries the title, is skipped.
 */
export function shownSteps(outline: readonly OutlineStep[], chosen: readonly number[]): readonly ShownStep[] {
  let chapter: string | undefined;
  return outline.flatMap((step, index) => {
    chapter = step.chapter ?? chapter;
    return chosen.includes(index) ? { ...step, chapter, index, number: chosen.indexOf(index) + 1 } : [];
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

/** The parts of the demo that have an opening card of their own, with their first and last steps. */
const PARTS = [
  ['short', 'two-of-two', 'measure'],
  ['whole', 'look-around', 'tidy'],
  ['setup', 'look-around', 'qdevice'],
  ['operation', 'pools', 'migrate-restart'],
  ['failure', 'arm', 'measure'],
] as const;

export function partOf(steps: readonly OutlineStep[]): (typeof PARTS)[number][0] | 'other' {
  return PARTS.find(([, first, last]) => first === steps[0]?.id && last === steps.at(-1)?.id)?.[0] ?? 'other';
}

/** The shown step at or after `index`, or else the last. */
export function stepAt<Shown extends ShownStep>(steps: readonly Shown[], index: number): Shown | undefined {
  return steps.find((step) => step.index >= index) ?? steps.at(-1);
}

/** Returns the titles of the skipped steps that changed the cluster just before step `index`. */
export function skippedTitles(
  script: readonly Step[],
  shown: readonly ShownStep[],
  index: number,
): readonly string[] {
  const previous = shown.findLast((step) => step.index < index)?.index ?? -1;
  return script.slice(previous + 1, index).flatMap(({ title, isMilestone }) => (isMilestone ? title : []));
}

/**
 * Returns the step to which a key press on the seek bar moves from step `index`. The index after the last step means
 * the end of the demo.
 */
export function indexAfterKey(key: string, steps: readonly ShownStep[], index: number): number | undefined {
  const indexes = steps.map((step) => step.index);
  const starts = chaptersOf(steps).map((chapter) => chapter.steps[0].index);
  const end = (indexes.at(-1) ?? 0) + 1;
  const after = (stops: readonly number[]): number => stops.find((stop) => stop > index) ?? end;
  const before = (stops: readonly number[]): number =>
    stops.findLast((stop) => stop < index) ?? stops[0] ?? 0;
  return {
    ArrowRight: after(indexes),
    ArrowUp: after(indexes),
    ArrowLeft: before(indexes),
    ArrowDown: before(indexes),
    PageUp: after(starts),
    PageDown: before(starts),
    Home: indexes[0],
    End: end,
  }[key];
}
