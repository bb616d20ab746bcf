/**
 * The review shown after the learner closes a drill's ticket. It has three pages: the result and cause, the clues
 * that pointed to the cause, and the fix.
 */
import { CircleCheckBig } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { AnswerCard, Verdict } from '../../study/quiz/AnswerCard.tsx';
import { Button } from '../../ui/controls/Button.tsx';
import type { Fields } from '../../ui/frame/fragment.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { Paragraph } from '../../ui/text/InlineMarkdown.tsx';
import { ClickPath } from '../../workbench/click-path/ClickPath.tsx';
import { Goals } from '../../workbench/task-pane/Goals.tsx';
import { StepMenu } from '../../workbench/task-pane/StepMenu.tsx';
import { TaskPaneFrame } from '../../workbench/task-pane/TaskPaneFrame.tsx';
import { EarlierAttempt } from './EarlierAttempt.tsx';
import { type CaseProps, FurtherReading } from './FurtherReading.tsx';
import { TicketResult } from './TicketResult.tsx';
import { drillTexts } from './texts.ts';
import type { ClosedTicket } from './ticket-work.ts';
import { useDirections } from './useDirections.ts';

interface Props extends CaseProps {
  readonly closing: ClosedTicket;
  readonly earlier?: Fields | undefined;
  /** The pass or fail message for graded work. */
  readonly grade?: { readonly isPassed: boolean; readonly text: string } | undefined;
  /** Renders the button that leaves the debrief. It is the primary button on the last page. */
  readonly exit: (isPrimary: boolean) => ComponentChildren;
}

function Cause({ incident: { cause, choices }, closing: { answer } }: Props) {
  const lang = useLang();
  const actual = choices.find(({ id }) => id === cause.id);
  if (answer === undefined || !actual) return <Paragraph text={cause.text} />;
  const named = choices.find(({ id }) => id === answer);
  const verdict = named && (named === actual ? 'right' : 'wrong');
  return (
    <div class="drill-answer">
      <Verdict verdict={verdict} hint={named ? undefined : drillTexts(lang)('answer.none')} />
      <div class="answer-cards">
        {named && named !== actual ? <AnswerCard state="wrong" text={named.text} /> : null}
        <AnswerCard state={named === actual ? 'right' : 'missed'} text={actual.text} why={cause.text} />
      </div>
    </div>
  );
}

/** Claims only what the judge has checked. It excuses a loss that the sample solution has too. */
function Success({ incident: { cause, step }, closing: { answer, debrief } }: Props) {
  const text = drillTexts(useLang());
  const isIntact = debrief.lost === 0 && debrief.dataErrors.length === 0;
  return (
    <div class="guide-result">
      <p class="guide-done">
        <CircleCheckBig /> {text(isIntact ? 'success' : 'success.withLoss')}
      </p>
      <Goals goals={step.goals.map((goal) => ({ text: goal.text, isMet: true }))} />
      {answer && answer !== cause.id ? <p>{text('success.wrongCause')}</p> : null}
    </div>
  );
}

function Result(props: Props) {
  const lang = useLang();
  const { closing, grade, earlier } = props;
  return (
    <>
      {grade ? (
        <p role="status" class={grade.isPassed ? 'guide-result' : 'guide-warning'}>
          {grade.text}
        </p>
      ) : null}
      {closing.debrief.result === 'solved' ? <Success {...props} /> : null}
      <TicketResult closing={closing} />
      <h3>{drillTexts(lang)('cause')}</h3>
      <Cause {...props} />
      {earlier ? <EarlierAttempt fields={earlier} /> : null}
    </>
  );
}

function Clues({ incident, closing }: Props) {
  const text = drillTexts(useLang());
  const { clues } = closing.debrief;
  const directions = useDirections(incident);
  return (
    <>
      <ul class="drill-clues">
        {clues.map(({ command, shows, typed, isFound }, index) => {
          const steps = directions?.clues[index] ?? [];
          const status = typed === undefined ? 'untyped' : isFound ? 'found' : 'missed';
          const isOnPage = steps.every((step) => step.command === undefined);
          return (
            <li key={command} data-status={status}>
              <ClickPath canInsert steps={steps} detail="all" />
              <samp>… {shows.trim()} …</samp>
              {isOnPage && status === 'untyped' ? null : (
                <p class="guide-note">
                  {text(`clue.${status}`, { host: command.host })} {typed && <code>{typed}</code>}
                </p>
              )}
            </li>
          );
        })}
      </ul>
      {clues.some(({ isFound }) => !isFound) ? <p class="guide-note">{text('cluesNote')}</p> : null}
    </>
  );
}

function Fix({ incident, lessons }: Props) {
  const lang = useLang();
  const directions = useDirections(incident);
  return (
    <>
      <Paragraph text={incident.fix} />
      <div class="guide-task">
        {directions && <ClickPath canInsert steps={directions.solution} detail="all" />}
      </div>
      {incident.advice && <h3>{drillTexts(lang)('advice')}</h3>}
      {incident.advice && <Paragraph text={incident.advice} />}
      <h3>{drillTexts(lang)('trap')}</h3>
      <Paragraph text={incident.trap.text} />
      <FurtherReading incident={incident} lessons={lessons} />
    </>
  );
}

const PAGES = [
  { id: 'result', Page: Result },
  { id: 'clues', Page: Clues },
  { id: 'fix', Page: Fix },
] as const;

export function DebriefView(props: Props) {
  const { closing, exit } = props;
  const text = drillTexts(useLang());
  const [shown, setShown] = useState(0);
  const { id, Page } = PAGES[shown] ?? PAGES[0];
  const next = PAGES[shown + 1];
  const steps = PAGES.map((page, index) => ({ title: text(page.id), isDone: index < shown }));
  const label = text('debrief', {
    number: shown + 1,
    total: PAGES.length,
    title: props.incident.exercise.title,
  });
  return (
    <TaskPaneFrame
      class="drill drill-debrief"
      stepKey={id}
      takesFocus
      position={<StepMenu label={label} steps={steps} shown={shown} onShow={setShown} />}
      title={text(id === 'result' ? `result.${closing.debrief.result}` : id)}
      actions={
        <>
          {exit(!next)}
          {next ? (
            <Button isPrimary onClick={() => setShown(shown + 1)}>
              {text('next', { title: text(next.id) })}
            </Button>
          ) : null}
        </>
      }
    >
      <Page {...props} />
    </TaskPaneFrame>
  );
}
