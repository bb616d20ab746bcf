/** Finds the text of the current slide's audience question, so that the speaker can copy it into a poll. */
import type { DemoPlayback } from '../widgets/activities/demo/demo-playback.ts';
import { asksAudience, planOnPage } from '../widgets/activities/demo/page-plan.ts';

/** The live demo's question, if this deck asks it. See `DemoQuestion.astro`. */
export function demoQuestion(): HTMLTemplateElement | null {
  return asksAudience(planOnPage()) ? document.querySelector('#demo-question') : null;
}

/** `slide` is the slide's id. A live demo offers its question one step early, so that a poll can be prepared. */
export function pollOn(slide: string, demo: DemoPlayback | 'loading' | undefined): string | undefined {
  if (typeof demo !== 'object')
    return document.getElementById(slide)?.querySelector<HTMLElement>('[data-poll]')?.dataset.poll;
  const { step, poll } = demoQuestion()?.dataset ?? {};
  const { stepIndex } = demo.play.value;
  return demo.selection.steps.slice(stepIndex, stepIndex + 2).some(({ id }) => id === step)
    ? poll
    : undefined;
}
