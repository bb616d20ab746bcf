/** Finds the current slide's audience question, so that the speaker can link to it or copy it into a poll. */
import type { DemoPlayback } from '#widgets/activities/demo/demo-playback.ts';
import { asksAudience, planOnPage } from '#widgets/activities/demo/page-plan.ts';

/** The live demo's question, if this deck asks it. See `DemoQuestion.astro`. */
export function demoQuestion(): HTMLTemplateElement | null {
  return asksAudience(planOnPage()) ? document.querySelector('#demo-question') : null;
}

/**
 * Returns the id (`question`) and the text (`poll`) of the question on the slide with the id `slide`. A live demo
 * offers its question one step early, so that a poll can be prepared.
 */
export function questionOn(
  slide: string,
  demo: DemoPlayback | 'loading' | undefined,
): DOMStringMap | undefined {
  if (typeof demo !== 'object')
    return document.getElementById(slide)?.querySelector<HTMLElement>('[data-poll]')?.dataset;
  const asked = demoQuestion()?.dataset;
  const { stepIndex } = demo.play.value;
  return demo.selection.steps.slice(stepIndex, stepIndex + 2).some(({ id }) => id === asked?.step)
    ? asked
    : undefined;
}
