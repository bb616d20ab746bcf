/** A lab that needs no cluster: the same guide, with pen and paper. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { ContinueHere } from '../../ui/frame/ContinueHere.tsx';
import { guarded } from '../../ui/frame/ErrorBoundary.tsx';
import type { Lang } from '../../ui/frame/texts.ts';
import type { LessonLink } from './guide-props.ts';
import { HintButton, Hints } from './Hints.tsx';
import { Questions } from './Questions.tsx';
import { Steps } from './Steps.tsx';
import { labTexts } from './texts.ts';
import { type PaperSteps, type PaperStore, usePaperProgress } from './usePaperProgress.ts';

interface Props extends PaperSteps {
  readonly lang: Lang;
  readonly id: string;
  /** The lab's name in links. */
  readonly name: string;
  readonly goal: string;
  readonly lesson: LessonLink;
  /** Another page keeps the work, and says what follows the last step. */
  readonly store?: PaperStore;
  readonly ending?: ComponentChildren;
}

function PaperLab({ name, ...props }: Props) {
  const { lang, steps } = props;
  const text = labTexts(lang);
  const { progress, ownership, answer, showHint, countHelp, restart } = usePaperProgress(
    props.id,
    name,
    props,
    props.store,
  );
  const [isRevealed, setRevealed] = useState(false);
  if (ownership && ownership.state.value !== 'owner')
    return <ContinueHere {...{ lang, ownership }} id={name} />;
  const step = steps[progress.step];
  const toggleSolution = () => {
    if (!isRevealed) countHelp('solutions');
    setRevealed(!isRevealed);
  };
  const actions = (
    <div class="button-row">
      {step ? (
        <>
          <HintButton lang={lang} hints={step.hints} shown={progress.hints} onShow={showHint} />
          <button type="button" class="button" onClick={toggleSolution}>
            {text(isRevealed ? 'mine' : 'solve')}
          </button>
        </>
      ) : null}
      <button type="button" class="button lab-reset" disabled={isRevealed} onClick={restart}>
        {text('restart')}
      </button>
    </div>
  );
  return (
    <div class="lab-paper not-content" id={name} data-pagefind-ignore>
      <Steps
        {...props}
        stepIndex={progress.step}
        asked={steps.map(({ questions }) => questions)}
        actions={actions}
      >
        {step ? (
          <>
            <Questions
              lang={lang}
              id={`${name}-${step.id}`}
              questions={step.questions}
              answered={progress.answered}
              isRevealed={isRevealed}
              onRight={answer}
              onWrong={() => countHelp('retries')}
            />
            <Hints hints={step.hints} shown={progress.hints} />
          </>
        ) : null}
      </Steps>
    </div>
  );
}

export default guarded(PaperLab);
