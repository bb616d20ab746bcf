/** The guide pane of a cluster lab. */
import { Words } from '../../ui/text/Words.tsx';
import { clockText } from '../../workbench/scene/clock-text.ts';
import { Actions } from './Actions.tsx';
import { Goals } from './Goals.tsx';
import type { GuideProps, LessonLink } from './guide-props.ts';
import { Hints } from './Hints.tsx';
import { Mistake } from './Mistake.tsx';
import { Questions } from './Questions.tsx';
import { Steps } from './Steps.tsx';
import { labTexts } from './texts.ts';

function CurrentStep({ lang, guide }: GuideProps) {
  const text = labTexts(lang);
  const view = guide.view.value;
  const step = guide.lab.steps[view.stepIndex];
  if (!step) {
    const { ms, inputs } = guide.taken;
    return <p class="lab-figures">{text('figures', { time: clockText(ms), inputs })}</p>;
  }
  if (view.aside === 'mistake' || view.aside === 'way-back') return null;
  return (
    <>
      {view.isSetBack ? <p class="lab-warning">{text('setBack')}</p> : null}
      <Goals lang={lang} step={step} view={view} />
      {view.aside && step.commands.length > 0 ? (
        <ul class="lab-hints">
          {step.commands.map(({ on, line }, index) => (
            <li key={`${index} ${line}`}>
              <Words text={`${on}: \`${line}\``} />
            </li>
          ))}
        </ul>
      ) : null}
      <Questions
        lang={lang}
        id={`${guide.lab.id}-${step.id}`}
        questions={view.questions}
        answered={view.settled}
        isRevealed={view.aside === 'solution'}
        onRight={(question) => guide.settle(question)}
      />
      <Hints lang={lang} hints={step.hints} shown={view.aside ? 0 : view.hints} />
    </>
  );
}

export function LabGuide({ lesson, ...props }: GuideProps & { readonly lesson: LessonLink }) {
  const { lang, guide } = props;
  const { goal, steps, wrongTurn } = guide.lab;
  const { stepIndex, canGoWrong } = guide.view.value;
  return (
    <Steps
      {...{ lang, lesson, steps, stepIndex }}
      id={guide.lab.id}
      goal={goal[lang]}
      asked={guide.history.asked}
      actions={<Actions {...props} />}
      extra={wrongTurn && canGoWrong ? <Mistake wrongTurn={wrongTurn} {...props} /> : null}
    >
      <CurrentStep {...props} />
    </Steps>
  );
}
