/** The task pane of an exercise with steps and a cluster. */
import type { ComponentChildren } from 'preact';
import type { Step } from '#course/exercise/exercise.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { Paragraph } from '../../ui/text/InlineMarkdown.tsx';
import { Goals } from '../../workbench/task-pane/Goals.tsx';
import { Help, Moves } from './Actions.tsx';
import { Answered } from './Answered.tsx';
import { endScreen } from './end-screens.tsx';
import { OpenStep } from './OpenStep.tsx';
import { PredictButtons, PredictionResult } from './Prediction.tsx';
import { RepeatNote } from './RepeatNote.tsx';
import { isEarlierRevision } from './revision.ts';
import { Steps } from './Steps.tsx';
import type { LessonLink, StepLessons, TaskPaneProps, TaskPaneScreen } from './task-pane-props.ts';
import { labTexts } from './texts.ts';
import { useClickMode } from './useClickMode.ts';

interface Props extends TaskPaneProps {
  readonly lesson: LessonLink;
  readonly lessons: StepLessons;
  /** A custom screen to show after the last step. */
  readonly ending?: TaskPaneScreen;
  /** Set if the work is also judged for harm, until it has passed. Once all steps are done, it heads each result. */
  readonly openVerdict?: ComponentChildren;
  /** Extra content shown below the text of each unfinished step. */
  readonly extra?: ComponentChildren;
}

export function LabTaskPane({ lesson, lessons, ending, openVerdict, extra, ...props }: Props) {
  const lang = useLang();
  const { controller } = props;
  const text = labTexts(lang);
  const help = useClickMode(props);
  const { clicks, parts } = help;
  const { intro, steps, guided } = controller.lab;
  const { stepIndex, openIndex, predicted, early } = controller.view.value;
  const stepScreen = (step: Step): TaskPaneScreen => {
    const hints = (clicks && parts?.hintsOf(step, { ...props, clicks })) ?? step.hints;
    return {
      content: (
        <>
          <OpenStep key={step.id} {...props} step={step} help={help} hints={hints} />
          {extra}
          {!ending && isEarlierRevision(controller.lab) ? (
            <p class="guide-note">{text('earlierRevision')}</p>
          ) : null}
        </>
      ),
      actions: controller.isPredicting ? (
        <PredictButtons onSkip={() => controller.predict('')} />
      ) : (
        <>
          <Help {...props} step={step} help={help} hintCount={hints.length} />
          <Moves {...props} step={step} help={help} which="next" />
        </>
      ),
    };
  };
  const resultOf = (index: number) => {
    const { id = '', prediction, alreadyDone } = steps[index] ?? {};
    const { goals = [], questions = [], outcome } = controller.history.finished[index] ?? {};
    const isEarly = early?.includes(id);
    return {
      isProvisional: openVerdict !== undefined,
      before: (
        <>
          {stepIndex === steps.length ? openVerdict : null}
          {isEarly ? <p>{text('alreadyDone')}</p> : null}
          <Goals goals={goals} />
          {isEarly && alreadyDone ? <Paragraph text={alreadyDone} /> : null}
        </>
      ),
      after: (
        <>
          {prediction ? (
            <PredictionResult prediction={prediction} outcome={outcome} predicted={predicted[id]} />
          ) : null}
          {questions.map((question) => (
            <Answered key={question.id} question={question} />
          ))}
        </>
      ),
    };
  };
  return (
    <Steps
      lessons={lessons}
      steps={steps}
      intro={intro}
      stepIndex={stepIndex}
      openIndex={openIndex}
      resultOf={resultOf}
      preface={
        ending || Object.keys(predicted).length > 0 ? null : (
          <RepeatNote lesson={lesson} lab={controller.lab} />
        )
      }
      laterIntro={guided ? undefined : 'folded'}
      onNext={() => controller.next()}
      screen={
        openIndex < steps.length
          ? controller.step && stepScreen(controller.step)
          : endScreen(lang, props, lesson, ending)
      }
    />
  );
}
