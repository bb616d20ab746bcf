/** Replaces each demo slide in the print view with stills of the demo's decisive steps. */
import { render } from 'preact';
import type { Task } from '#course/base/task.ts';
import { playableSteps } from '#course/demo/recording.ts';
import { DEMO_ID } from '#course/exercise/play.ts';
import type { Lang } from '#i18n/language.ts';
import { planOnPage } from '#widgets/activities/demo/page-plan.ts';
import { withErrorBoundary } from '#widgets/ui/frame/ErrorBoundary.tsx';
import { loadExercise } from '#widgets/workbench/exercises.ts';
import { TaskRunner } from '#widgets/workbench/scene/task-runner.ts';
import { demoQuestion } from '../audience/audience-poll.ts';
import { showCourseQrCodes } from '../audience/course-code.tsx';
import { DEMO_SLIDE, recordedDemos } from '../custom/demo-plan.ts';
import { startSimulation } from '../custom/demo-tasks.ts';
import { insertCopy } from '../print/print-pages.ts';
import { captureStills, type Still } from './capture.ts';
import { StillBody, StillNotes } from './DemoStill.tsx';
import { printTexts } from './print-texts.ts';
import { liveScript, recordedScript } from './script.ts';

const BodyRoot = withErrorBoundary(StillBody);
const NotesRoot = withErrorBoundary(StillNotes);

async function demoOnSlide(id: string, lang: Lang) {
  if (id === DEMO_SLIDE) {
    const { start, steps } = await loadExercise(DEMO_ID, lang);
    return start && { start, steps, script: liveScript(steps, planOnPage() ?? {}, lang) };
  }
  const recorded = recordedDemos.value.find((demo) => demo.id === id);
  if (!recorded) return undefined;
  const { start, steps } = recorded;
  return { start, steps: playableSteps(steps), script: recordedScript(steps, lang) };
}

const element = (tag: string, className: string, textContent = '') =>
  Object.assign(document.createElement(tag), { className, textContent });

/** Inserts an empty page before the demo's slide, as a copy of that slide, so that it has the deck's look and logo. */
function addPage(demoSlide: HTMLElement, name: string, title: string) {
  const slide = insertCopy(demoSlide, name, title);
  slide.querySelector('h2')?.replaceChildren(title);
  const body = element('div', 'slide-body');
  slide.querySelector('.slide-body')?.replaceWith(body);
  return { slide, body };
}

/** Adds the demo's question and its answer, if they come before this still. */
function addQuestion(demoSlide: HTMLElement, still: Still, lang: Lang): void {
  const question = demoQuestion();
  if (!question || !still.steps.some(({ step }) => step.id === question.dataset.step)) return;
  for (const [at, view] of [...question.content.querySelectorAll('.question-slide')].entries()) {
    const { slide, body } = addPage(demoSlide, `question-${at + 1}`, question.dataset.title ?? '');
    body.append(view.cloneNode(true));
    slide.querySelector('.slide-notes')?.replaceChildren();
  }
  showCourseQrCodes(lang);
}

function addStill(demoSlide: HTMLElement, still: Still, lang: Lang, position: number, stepCount: number) {
  const { slide, body } = addPage(demoSlide, `still-${position + 1}`, still.title);
  slide.dataset.still = '';
  const source = printTexts(lang)('still.source', { title: demoSlide.dataset.title ?? '', step: stepCount });
  slide.querySelector('.slide-terms')?.remove();
  slide.querySelector('.slide-foot > span')?.after(element('span', 'slide-terms still-source', source));

  // The demo slide's own notes introduce the demo, so only the first still keeps them.
  const notes = slide.querySelector('.slide-notes');
  if (position > 0) notes?.replaceChildren();
  const script = element('div', 'still-script');
  notes?.append(script);

  render(<BodyRoot lang={lang} still={still} />, body);
  render(<NotesRoot lang={lang} still={still} />, script);
}

/** @throws Error if the demo cannot be played. The slide then stays as it is. */
export async function replaceWithStills(slide: HTMLElement, lang: Lang): Promise<void> {
  const demo = await demoOnSlide(slide.id, lang);
  if (!demo) return;
  const { start, steps, script } = demo;
  function* play(): Task<Still[]> {
    return yield* captureStills(
      yield* startSimulation(start, lang),
      steps,
      script,
      lang,
      slide.id === DEMO_SLIDE,
    );
  }
  await new TaskRunner().run(play(), (stills) => {
    let stepCount = 0;
    for (const [position, still] of stills.entries()) {
      stepCount += still.steps.length;
      addQuestion(slide, still, lang);
      addStill(slide, still, lang, position, stepCount);
    }
    if (stills.length > 0) slide.dataset.place = 'away';
  });
}
