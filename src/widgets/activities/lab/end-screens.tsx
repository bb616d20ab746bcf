/**
 * The screens after the last step of a lab: whether it counts towards course progress, a demonstration of a common
 * mistake, and the button to continue.
 */

import type { Mistake } from '#course/exercise/exercise.ts';
import { clockText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { Paragraph } from '../../ui/text/InlineMarkdown.tsx';
import { loadAllPrograms } from '../../workbench/scene/page-scenes.ts';
import { ContinueButton, Credit } from './Credit.tsx';
import type { LessonLink, TaskPaneProps, TaskPaneScreen } from './task-pane-props.ts';
import { labTexts } from './texts.ts';

function mistakeScreen(
  lang: Lang,
  { controller }: TaskPaneProps,
  { step, wayBack }: Mistake,
): TaskPaneScreen {
  const text = labTexts(lang);
  const { aside, hasFailed } = controller.view.value;
  const { title, task, done } = aside === 'mistake' ? step : wayBack;
  const hasFix = aside === 'mistake' && !hasFailed;
  return {
    title: aside === 'mistake' ? text('mistake', { title }) : title,
    content: (
      <>
        <Paragraph text={task} />
        <Paragraph
          class={aside === 'mistake' || hasFailed ? 'guide-warning' : 'guide-result'}
          text={hasFailed ? text('failed') : done}
        />
        <p class="guide-note">{text('aside')}</p>
      </>
    ),
    actions: (
      <>
        <Button isPrimary={!hasFix} onClick={() => controller.restoreLearnerRun()}>
          {text('mine')}
        </Button>
        {hasFix ? (
          <Button isPrimary onClick={() => controller.showRecovery()}>
            {text('showWayBack')}
          </Button>
        ) : null}
      </>
    ),
  };
}

function Summary({ lesson, ...props }: TaskPaneProps & { readonly lesson: LessonLink }) {
  const lang = useLang();
  const { controller } = props;
  const { id, guided = false } = controller.lab;
  const tour = useModule(() => import('./TourEnd.tsx'), guided);
  if (guided) return tour ? <tour.TourEnd {...props} /> : null;
  const { ms, inputs } = controller.taken;
  return (
    <>
      <Credit id={id} isHowTo={lesson.isHowTo} />
      <p class="lab-figures guide-note">{labTexts(lang)('figures', { time: clockText(ms), inputs })}</p>
    </>
  );
}

/**
 * Returns the screen shown after the last step. `custom` replaces the default ending on a page that runs the exercise
 * outside the course.
 */
export function endScreen(
  lang: Lang,
  props: TaskPaneProps,
  lesson: LessonLink,
  custom: TaskPaneScreen | undefined,
): TaskPaneScreen {
  const { controller } = props;
  const text = labTexts(lang);
  const { mistake, guided } = controller.lab;
  if (mistake && controller.view.value.aside) return mistakeScreen(lang, props, mistake);
  const showMistake = async (): Promise<void> => {
    await loadAllPrograms();
    controller.showMistake();
  };
  return {
    title: custom ? custom.title : text(controller.lab.id === 'first-hour' ? 'tourComplete' : 'complete'),
    content: (
      <>
        {custom?.content ?? <Summary {...props} lesson={lesson} />}
        {mistake ? (
          <div class="lab-mistake">
            <p>{text('mistake', { title: mistake.step.title })}</p>
            <Button onClick={showMistake}>{text('showMistake')}</Button>
          </div>
        ) : null}
      </>
    ),
    actions: custom?.actions ?? <ContinueButton lesson={guided ? undefined : lesson} />,
  };
}
