/** The verdict after the last step of an exercise, with its reasons. */
import { useEffect, useState } from 'preact/hooks';
import type { TaskVerdict } from '#course/assignment/grade/material.ts';
import type { Exercise } from '#course/exercise/exercise.ts';
import type { Start } from '#course/start/start.ts';
import { announced } from '../../ui/announce/announced.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { TaskRunner } from '../../workbench/scene/task-runner.ts';
import { Warnings } from '../drill/TicketResult.tsx';
import { drillTexts } from '../drill/texts.ts';
import { StatusWord } from '../results/Outcome.tsx';
import { noteTexts, resultsTexts } from '../results/texts.ts';
import { gradeOwnWork } from './own-verdict.ts';
import { sharedTexts } from './texts.ts';

/**
 * Grades the learner's work in the background and returns the verdict. `finished` is the saved work, once all steps
 * are done. The previous verdict stays while newer work is graded.
 */
export function useOwnVerdict(
  exercise: Exercise,
  start: Start,
  finished: Fields | undefined,
): TaskVerdict | undefined {
  const [graded, setGraded] = useState<{
    readonly marks: string | undefined;
    readonly verdict: TaskVerdict;
  }>();
  useEffect(() => {
    if (!finished) return setGraded(undefined);
    const runner = new TaskRunner();
    void runner.run(gradeOwnWork(exercise, start, finished), (verdict) =>
      setGraded({ marks: finished.marks, verdict }),
    );
    return () => runner.abort();
  }, [finished?.run, finished?.answers]);
  return finished && graded?.marks === finished.marks ? graded?.verdict : undefined;
}

function Reasons({ verdict }: { readonly verdict: TaskVerdict }) {
  const lang = useLang();
  const text = resultsTexts(lang);
  const { status, harms = [] } = verdict;
  const noHarm = text(verdict.actionsAfterPass ? 'harms.noneUntilPass' : 'harms.none');
  const reasons = [...(status === 'passed' ? [noHarm] : []), ...noteTexts(text, verdict)];
  return (
    <>
      <p>
        <strong>
          <StatusWord text={text} status={status} />
        </strong>
      </p>
      <p>{reasons.join(' ')}</p>
      <Warnings title={drillTexts(lang)('harm')} items={harms.map((harm) => `${harm.text}.`)} />
      {status === 'passed' ? null : (
        <p>{sharedTexts(lang)(harms.length > 0 ? 'verdict.repair' : 'verdict.again')}</p>
      )}
    </>
  );
}

export function StepsVerdict({ verdict }: { readonly verdict: TaskVerdict | undefined }) {
  const lang = useLang();
  return (
    <div class="played-harms" role="status" {...announced}>
      {verdict ? <Reasons verdict={verdict} /> : <p>{sharedTexts(lang)('verdict.pending')}</p>}
    </div>
  );
}
