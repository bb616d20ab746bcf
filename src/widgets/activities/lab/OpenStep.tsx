/** The content of the current step: task, directions, goals, question and hints. */
import type { VNode } from 'preact';
import type { Step } from '#course/exercise/exercise.ts';
import { commandsOf } from '#course/script/script.ts';
import { announced } from '../../ui/announce/announced.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { CommandLine, TextWithCommands } from '../../workbench/task-pane/CommandLine.tsx';
import { Goals } from '../../workbench/task-pane/Goals.tsx';
import { reveal } from '../../workbench/task-pane/reveal.ts';
import { Moves } from './Actions.tsx';
import { Hints } from './Hints.tsx';
import { Predict } from './Prediction.tsx';
import { Questions } from './Questions.tsx';
import type { TaskPaneProps } from './task-pane-props.ts';
import { labTexts } from './texts.ts';
import type { ClickHelp } from './useClickMode.ts';
import { Warnings } from './Warnings.tsx';

interface Props extends TaskPaneProps {
  readonly step: Step;
  readonly help: ClickHelp;
  readonly hints: readonly (string | VNode)[];
}

/**
 * Shows how to do the step: the exact commands or clicks in a lab marked `guided`, and otherwise only where to click.
 */
function StepDirections({ help: { clicks, parts }, hints: _, ...props }: Props) {
  if (clicks && parts) return <parts.StepLocation {...props} clicks={clicks} />;
  const { guided, kind } = props.controller.lab;
  return (
    <>
      {commandsOf(guided && kind === 'lab' ? props.step.solution : []).map(({ host, text }, index) => (
        <CommandLine key={index} host={host} line={text} />
      ))}
    </>
  );
}

export function OpenStep(props: Props) {
  const { controller, step, help, hints } = props;
  const text = labTexts(useLang());
  const view = controller.view.value;
  const { isPredicting } = controller;
  const { sentence, terminal } = help.clicks?.instruction.value ?? {};
  const commands = commandsOf(controller.lab.kind === 'lab' ? step.solution : []);
  const withCommands = (markdown: string, host?: string) => (
    <TextWithCommands
      text={markdown}
      commands={commands.filter((one) => !host || one.host === host)}
      inputs={controller.inputs}
    />
  );
  const counts = { answered: view.settled.length, questions: step.questions.length };
  const isAskingOne = counts.questions === 1 && view.isReached;
  const answers = { text: text.plural('answerQuestions', counts.questions, counts), isMet: false };
  return (
    <>
      {view.isSetBack ? <p class="guide-warning">{text('setBack')}</p> : null}
      <div class="guide-task">
        <p>{withCommands((help.parts && help.clicks?.task) ?? step.task)}</p>
        {isPredicting ? null : <StepDirections {...props} />}
      </div>
      {step.prediction && isPredicting ? (
        <Predict prediction={step.prediction} onPredict={(option) => controller.predict(option)} />
      ) : (
        <>
          <div class="lab-stack" {...announced}>
            <Goals goals={counts.questions > 0 && !isAskingOne ? [...view.goals, answers] : view.goals} />
            <Warnings warnings={view.warnings} slip={view.slip} failure={help.clicks?.failure.value} />
          </div>
          <Questions
            id={`${controller.lab.id}-${step.id}`}
            questions={view.questions}
            answered={view.settled}
            revealed={view.revealed}
            isInView={step.goals.length > 0}
            onRight={(question, answer) => controller.settle(question, answer)}
            onWrong={() => controller.countHelp('retries')}
          />
          <Moves {...props} which="others" />
          <Hints
            hints={hints.map((hint) => (typeof hint === 'string' ? withCommands(hint) : hint))}
            shown={view.hints}
          />
          <div role="status" {...announced}>
            {sentence ? (
              <p key={sentence} class="lab-sentence" ref={reveal}>
                {withCommands(sentence, terminal)}
              </p>
            ) : null}
          </div>
        </>
      )}
    </>
  );
}
