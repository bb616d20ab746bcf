/**
 * Asks the learner what caused the incident in a troubleshooting drill. Shown after they close the ticket and before
 * the debrief.
 */
import { useId } from 'preact/hooks';
import type { Incident } from '#course/drill/incident.ts';
import { AnswerCard } from '../../study/quiz/AnswerCard.tsx';
import { useRequiredChoice } from '../../study/quiz/useRequiredChoice.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { TaskPaneFrame } from '../../workbench/task-pane/TaskPaneFrame.tsx';
import { drillTexts } from './texts.ts';

interface Props {
  readonly incident: Incident;
  /** Receives the id of the chosen cause, or an empty string if the learner does not know. */
  readonly onAnswer: (id: string) => void;
}

export function CauseQuestion({ incident, onAnswer }: Props) {
  const text = drillTexts(useLang());
  const form = useId();
  const { onSubmit, radio } = useRequiredChoice('cause', onAnswer);
  return (
    <TaskPaneFrame
      class="drill drill-question"
      stepKey="question"
      takesFocus
      position={incident.exercise.title}
      title={text('question')}
      actions={
        <Button isPrimary type="submit" form={form}>
          {text('answer')}
        </Button>
      }
    >
      <form id={form} onSubmit={onSubmit}>
        <div class="answer-cards" role="radiogroup" aria-label={text('question')}>
          {[...incident.choices, { id: '', text: text('unsure') }].map((choice) => (
            <AnswerCard key={choice.id} text={choice.text}>
              <input {...radio} value={choice.id} />
            </AnswerCard>
          ))}
        </div>
      </form>
    </TaskPaneFrame>
  );
}
