/** The layout of every lab's guide: finished steps, the current task, what comes next, and the buttons. */

import { Check } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Step } from '../../../course/exercise/exercise.ts';
import type { LocalQuestion } from '../../../course/quiz/local-question.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { Words } from '../../ui/text/Words.tsx';
import { Answered } from './Answered.tsx';
import { Idea, Position, Upcoming } from './Chapters.tsx';
import { Credit } from './Credit.tsx';
import type { LessonLink, StepLessons } from './guide-props.ts';
import './lab.css';
import { reveal } from '../../workbench/guide/reveal.ts';
import { labTexts } from './texts.ts';
import { useGuideFocus } from './useGuideFocus.ts';

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly lesson: LessonLink;
  readonly goal: string;
  readonly steps: readonly Pick<Step, 'id' | 'chapter' | 'title' | 'idea' | 'lesson' | 'task' | 'done'>[];
  readonly lessons?: StepLessons;
  readonly stepIndex: number;
  /** Replaces the task of the current step. */
  readonly task?: string | undefined;
  readonly asked: readonly (readonly LocalQuestion[])[];
  /** Shown above the explanation of a finished step. */
  readonly resultOf?: (index: number) => ComponentChildren;
  /** On the prediction of the previous step. */
  readonly verdict?: 'right' | 'wrong' | undefined;
  /** The switch between clicking and typing, beside the number of the current step. */
  readonly inputMode?: ComponentChildren;
  /** Follows the current task, or the closing heading. */
  readonly children: ComponentChildren;
  /** Replaces the credit and the links after the last step. */
  readonly ending?: ComponentChildren;
  readonly endTitle?: string | undefined;
  readonly actions: ComponentChildren;
  /** Follows the list of upcoming steps. */
  readonly extra?: ComponentChildren;
}

/** The explanation of a finished step stays visible; its task and answers unfold on demand. */
function Finished({ lang, lessons, steps, stepIndex, asked, resultOf }: Props) {
  return (
    <ol class="lab-finished" aria-live="polite">
      {steps.slice(0, stepIndex).map(({ id, title, task, done }, index) => (
        <li key={id}>
          <details>
            <summary>
              <Check />
              <span class="sr-only">{labTexts(lang)('done')} </span>
              {`${index + 1}. ${title}`}
            </summary>
            <Idea step={steps[index]} lessons={lessons} />
            <p>
              <Words text={task} />
            </p>
            {asked[index]?.map((question) => (
              <Answered key={question.id} lang={lang} question={question} />
            ))}
          </details>
          {resultOf?.(index)}
          <p>
            <Words text={done} />
          </p>
        </li>
      ))}
    </ol>
  );
}

function Task({ ending, lessons, ...props }: Props) {
  const { lang, id, lesson, steps, stepIndex, task, verdict, inputMode, children } = props;
  const text = labTexts(lang);
  const step = steps[stepIndex];
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => reveal(ref.current), [stepIndex]);
  return (
    <div class="lab-task" ref={ref}>
      {stepIndex > 0 ? (
        <button
          type="button"
          class="lab-previous"
          data-predicted={verdict !== undefined}
          onClick={() => reveal(ref.current?.previousElementSibling?.lastElementChild ?? null)}
        >
          {verdict === 'wrong' ? null : <Check />}
          {text(verdict ? `previous.${verdict}` : 'previous', { step: stepIndex })}
        </button>
      ) : null}
      {step ? inputMode : null}
      <div class="lab-instruction" aria-live="polite" aria-atomic="true">
        {step ? <Position {...{ lang, steps, stepIndex }} /> : null}
        <h2 tabIndex={-1}>{step ? step.title : (props.endTitle ?? text('complete'))}</h2>
        <Idea step={step} lessons={lessons} />
        {step ? (
          <p class="lab-caption">
            <Words text={task ?? step.task} />
          </p>
        ) : null}
      </div>
      {children}
      {step ? null : (ending ?? <Credit lang={lang} id={id} isHowTo={lesson.isHowTo} />)}
      {step || ending ? null : (
        <p class="button-row">
          <a class="button button-primary" href={lesson.href}>
            {text(lesson.isHowTo ? 'backToHowTo' : 'backToLesson')}
          </a>
          <a class="button" href={pagePath(lang, 'labs')}>
            {text('all')}
          </a>
        </p>
      )}
    </div>
  );
}

export function Steps(props: Props) {
  const { lang, goal, steps, stepIndex, actions, extra } = props;
  const text = labTexts(lang);
  return (
    <div class="lab" ref={useGuideFocus()}>
      <div class="lab-text">
        <details class="lab-scenario" open>
          <summary>{text('scenario')}</summary>
          <p>
            <Words text={goal} />
          </p>
        </details>
        <Finished {...props} />
        <Task {...props} />
        <Upcoming {...{ lang, steps, stepIndex }} />
        {extra}
      </div>
      <div class="lab-actions">{actions}</div>
    </div>
  );
}
