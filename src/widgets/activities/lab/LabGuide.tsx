/** The guide pane of a cluster lab. */
import type { ComponentChildren } from 'preact';
import { commandsOf } from '../../../course/script/script.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { Words } from '../../ui/text/Words.tsx';
import { showTab } from '../../workbench/browser.ts';
import { InputModeSwitch } from '../../workbench/InputModeSwitch.tsx';
import { chooseInputMode, type InputMode, inputMode } from '../../workbench/input-mode.ts';
import { clockText } from '../../workbench/scene/clock-text.ts';
import { Actions } from './Actions.tsx';
import { Goals } from './Goals.tsx';
import type { GuideProps, LessonLink, StepLessons } from './guide-props.ts';
import { Hints } from './Hints.tsx';
import { Mistake } from './Mistake.tsx';
import { Predict, PredictionResult, verdictOf } from './Prediction.tsx';
import { Questions } from './Questions.tsx';
import { isEarlierRevision } from './revision.ts';
import { Steps } from './Steps.tsx';
import { labTexts } from './texts.ts';
import { type ClickMode, useClickMode } from './useClickMode.ts';

function CurrentStep({ mode, ...props }: GuideProps & { readonly mode: ClickMode | undefined }) {
  const { lang, guide } = props;
  const text = labTexts(lang);
  const view = guide.view.value;
  const step = guide.lab.steps[view.stepIndex];
  if (!step) {
    if (guide.lab.guided) return null;
    const { ms, inputs } = guide.taken;
    return <p class="lab-figures">{text('figures', { time: clockText(ms), inputs })}</p>;
  }
  if (view.aside === 'mistake' || view.aside === 'way-back') return null;
  const { prediction } = step;
  const commands = commandsOf(step.solution);
  const hints = mode?.hintsOf(step, { ...props, clicks: mode.clicks }) ?? step.hints;
  // In a tour the way comes before the goals, so that it is in view. Click mode's path has the commands, too.
  const { guided } = guide.lab;
  const goals = <Goals lang={lang} step={step} view={view} />;
  const showsCommands = view.aside || (guided && !mode && !guide.isPredicting);
  return (
    <>
      {view.isSetBack ? <p class="lab-warning">{text('setBack')}</p> : null}
      {prediction && guide.isPredicting ? (
        <Predict
          key={step.id}
          lang={lang}
          prediction={prediction}
          onPredict={(option) => guide.predict(option)}
        />
      ) : null}
      {guide.isPredicting || guided ? null : goals}
      {mode && !view.aside && !guide.isPredicting ? (
        <mode.Where {...props} clicks={mode.clicks} step={step} />
      ) : null}
      {prediction ? (
        <PredictionResult
          {...{ lang, prediction }}
          predicted={view.predicted[step.id]}
          outcome={view.outcome}
        />
      ) : null}
      {showsCommands && commands.length > 0 ? (
        <ul class="lab-hints">
          {mode?.clicks.moves.some(({ kind }) => kind === 'click') ? (
            <li>
              <mode.Path {...props} clicks={mode.clicks} detail="all" />
            </li>
          ) : null}
          {commands.map(({ host: on, text: line }, index) => (
            <li key={`${index} ${line}`}>
              <Words text={`${on}: \`${line}\``} />
            </li>
          ))}
        </ul>
      ) : null}
      {guide.isPredicting || !guided ? null : goals}
      <Questions
        lang={lang}
        id={`${guide.lab.id}-${step.id}`}
        questions={guide.isPredicting ? [] : view.questions}
        answered={view.settled}
        isRevealed={view.aside === 'solution'}
        onRight={(question, answer) => guide.settle(question, answer)}
        onWrong={() => guide.countHelp('retries')}
      />
      <Hints hints={hints} shown={view.aside ? 0 : view.hints} />
    </>
  );
}

interface Props extends GuideProps {
  readonly lesson: LessonLink;
  readonly lessons: StepLessons;
  /** Replaces what follows the last step. */
  readonly ending?: ComponentChildren;
  readonly endTitle?: string | undefined;
}

export function LabGuide({ lesson, lessons, ending, endTitle, ...props }: Props) {
  const { lang, guide, scene } = props;
  const mode = useClickMode(props);
  const choose = (chosen: InputMode) => {
    chooseInputMode(chosen);
    if (chosen === 'type') showTab(scene, undefined);
  };
  const { intro, steps, mistake, guided = false } = guide.lab;
  const { stepIndex, canGoWrong, predicted } = guide.view.value;
  const { finished } = guide.history;
  const tour = useModule(() => import('./TourEnd.tsx'), guided);
  const predictionOf = (index: number) => {
    const { id = '', prediction } = steps[index] ?? {};
    return prediction && { prediction, predicted: predicted[id], outcome: finished[index]?.outcome };
  };
  const resultOf = (index: number) => {
    const result = predictionOf(index);
    return result && <PredictionResult lang={lang} {...result} />;
  };
  const previous = predictionOf(stepIndex - 1);
  return (
    <Steps
      {...{ lang, lesson, lessons, steps, stepIndex, resultOf, endTitle }}
      verdict={previous && verdictOf(previous)}
      ending={ending ?? (guided ? <div>{tour && <tour.TourEnd {...props} />}</div> : undefined)}
      task={mode?.clicks.task}
      id={guide.lab.id}
      goal={intro}
      asked={finished.map(({ questions }) => questions)}
      inputMode={<InputModeSwitch lang={lang} value={inputMode.value} onChange={choose} />}
      actions={<Actions {...props} mode={mode} />}
      extra={mistake && canGoWrong ? <Mistake mistake={mistake} {...props} /> : null}
    >
      {!ending && isEarlierRevision(guide.lab) ? (
        <p class="lab-warning">{labTexts(lang)('earlierRevision')}</p>
      ) : null}
      <CurrentStep {...props} mode={mode} />
    </Steps>
  );
}
