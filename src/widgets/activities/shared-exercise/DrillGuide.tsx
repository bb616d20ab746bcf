/** The guide of a drill with steps: tasks, goals and hints, but no solution, click path or button that would give it away. */
import { Hourglass } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { otherJobs } from '../../../course/drill/other-jobs.ts';
import { JOB_MS } from '../../../course/drill/remote-hands.ts';
import { faultLabel } from '../../../course/exercise/sentence.ts';
import type { ClusterSpec } from '../../../simulator/scenario.ts';
import { ROOT_PASSWORD } from '../../../simulator/scenarios/root-password.ts';
import { checkSentences } from '../../ui/text/check-sentences.ts';
import { Words } from '../../ui/text/Words.tsx';
import { Goals } from '../lab/Goals.tsx';
import type { GuideProps, LessonLink } from '../lab/guide-props.ts';
import { HintButton, Hints } from '../lab/Hints.tsx';
import { Questions } from '../lab/Questions.tsx';
import { ResetButton } from '../lab/ResetButton.tsx';
import { Steps } from '../lab/Steps.tsx';
import { labTexts } from '../lab/texts.ts';
import { sharedTexts } from './texts.ts';

interface Props extends GuideProps {
  readonly lesson: LessonLink;
  readonly cluster: ClusterSpec;
  readonly ending: ComponentChildren;
  readonly endTitle: string | undefined;
}

function OtherJobs({ lang, guide, scene, cluster }: Props) {
  const text = sharedTexts(lang);
  const jobs = useMemo(() => {
    const wording = { lang, sentences: checkSentences(lang) };
    return otherJobs(guide.lab, cluster).map((fault) => ({ fault, label: faultLabel(fault, wording) }));
  }, [guide]);
  const [chosen, setChosen] = useState(0);
  const [report, setReport] = useState('');
  const order = (event: Event) => {
    event.preventDefault();
    const job = jobs[chosen];
    if (!job) return;
    scene.advance(JOB_MS);
    scene.apply({ kind: 'hardware.fault', fault: job.fault });
    setReport(text('jobs.done', { job: job.label }));
  };
  return (
    <details class="lab-scenario">
      <summary>{text('jobs')}</summary>
      <form class="played-jobs" onSubmit={order}>
        <select
          aria-label={text('jobs.choice')}
          value={chosen}
          onChange={({ currentTarget }) => setChosen(currentTarget.selectedIndex)}
        >
          {jobs.map(({ label }, index) => (
            <option key={label} value={index}>
              {label}
            </option>
          ))}
        </select>
        <button type="submit" class="button">
          {text('jobs.order')}
        </button>
        <p role="status">{report}</p>
      </form>
    </details>
  );
}

export function DrillGuide(props: Props) {
  const { lang, guide, scene, lesson, ending, endTitle } = props;
  const { id, intro, steps } = guide.lab;
  const view = guide.view.value;
  const step = steps[view.stepIndex];
  const actions = step && (
    <div class="button-row">
      <button type="button" class="button" onClick={() => guide.clock.wait()}>
        <Hourglass />
        {labTexts(lang)(scene.pace.value === 'paused' ? 'wait' : 'waiting')}
      </button>
      <HintButton lang={lang} hints={step.hints} shown={view.hints} onShow={() => guide.showHint()} />
      <ResetButton {...{ lang, guide }} />
    </div>
  );
  const extra = step && (
    <>
      <details class="lab-scenario">
        <summary>{sharedTexts(lang)('access')}</summary>
        <p>
          <Words text={sharedTexts(lang)('access.text', { password: ROOT_PASSWORD })} />
        </p>
      </details>
      <OtherJobs {...props} />
    </>
  );
  return (
    <Steps
      {...{ lang, id, lesson, steps, ending, endTitle, actions, extra }}
      goal={intro}
      stepIndex={view.stepIndex}
      asked={guide.history.finished.map(({ questions }) => questions)}
    >
      {step ? (
        <>
          {view.isSetBack ? <p class="lab-warning">{labTexts(lang)('setBack')}</p> : null}
          <Goals {...{ lang, step, view }} />
          <Questions
            lang={lang}
            id={`${id}-${step.id}`}
            questions={view.questions}
            answered={view.settled}
            isRevealed={false}
            onRight={(question, answer) => guide.settle(question, answer)}
            onWrong={() => guide.countHelp('retries')}
          />
          <Hints hints={step.hints} shown={view.hints} />
        </>
      ) : null}
    </Steps>
  );
}
