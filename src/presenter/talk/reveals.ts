/**
 * Reveals a slide's content step by step. With `data-reveal="items"`, its list appears one item at a time; with
 * `data-reveal="answer"` or around a `data-hides-answer`, the answer appears in one step. Of a list of `.slide-stage`
 * elements, one at a time is marked and shows its picture.
 */

export function listItems(slide: Element): readonly Element[] {
  return [...slide.querySelectorAll('.slide-body li:not(.not-content *, li li, .demo-titles *)')];
}

export const stagesOf = (slide: Element) => [...slide.querySelectorAll('.slide-stage')];

export const hasAnswer = (slide: Element): boolean =>
  slide.matches('[data-reveal="answer"]') || slide.querySelector('[data-hides-answer]') !== null;

export function revealCount(slide: HTMLElement): number {
  const { reveal } = slide.dataset;
  if (hasAnswer(slide)) return 1;
  // The first item or stage is there from the start, so the slide is never empty.
  return Math.max(1, reveal === 'items' ? listItems(slide).length : 0, stagesOf(slide).length) - 1;
}

/** Marks one stage or none. Their list is marked too, because `:has([data-shown])` would restyle the whole deck. */
export function showStage(stages: readonly Element[], shown: Element | undefined): void {
  for (const stage of stages) stage.toggleAttribute('data-shown', stage === shown);
  stages[0]?.parentElement?.toggleAttribute('data-stepped', shown !== undefined);
}

export function showRevealed(slide: HTMLElement, revealed: number): void {
  const stages = stagesOf(slide);
  // With no stage marked, a preview shows the one that is printed.
  showStage(stages, Number.isFinite(revealed) ? (stages[revealed] ?? stages.at(-1)) : undefined);
  if (slide.dataset.reveal === undefined && !hasAnswer(slide)) return;
  slide.dataset.revealed = String(revealed);
  for (const [index, item] of listItems(slide).entries())
    item.toggleAttribute('data-unrevealed', slide.dataset.reveal === 'items' && index > revealed);
}
