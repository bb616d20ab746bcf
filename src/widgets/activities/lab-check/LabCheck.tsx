/**
 * Lists the tasks of the build guide and checks them against output pasted from the learner's own machines. Only the
 * verdicts are saved to the saved progress, never the pasted output.
 */
import { useEffect, useRef, useState } from 'preact/hooks';
import type { CompiledExercise } from '#course/exercise/compile.ts';
import { readEntry } from '#course/progress/saved-progress.ts';
import type { PastedResult } from '#course/progress/sections.ts';
import type { LabPart, LabRequest } from '#my-cluster/lab-check/judge.ts';
import { storedResult, type Task, withStoredVerdicts } from '#my-cluster/lab-check/result.ts';
import { refusalText } from '#my-cluster/sentences/input-text.ts';
import { useConfirm } from '../../ui/controls/useConfirm.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { useJob } from '../../ui/job/useJob.ts';
import { progressStore } from '../../ui/progress/store.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import '../../ui/drawings/tones.css';
import '../my-cluster/my-cluster.css';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { PasteForm } from '../my-cluster/PasteForm.tsx';
import { useEdits } from '../my-cluster/useEdits.ts';
import './lab-check.css';
import { type ClickPaths, TaskList } from './TaskList.tsx';
import { type LabCheckTexts, labCheckTexts } from './texts.ts';

interface Props {
  readonly exercise: CompiledExercise;
  /** The tasks with the course's example names, not those of the learner's cluster. */
  readonly tasks: readonly Task[];
  readonly paths: ClickPaths;
}

/** Whether at least one goal could be checked. A result without any checked goal does not replace the saved one. */
const hasCheckedGoals = ({ met, unmet }: PastedResult) => met.length + unmet.length > 0;

/** Counts the goals that the saved result shows as met, and that saving the new one would take away. */
const lostGoals = (stored: PastedResult | undefined, next: PastedResult): number =>
  stored && hasCheckedGoals(next) ? stored.met.filter((goal) => !next.met.includes(goal)).length : 0;

/** Says how many goals are met. Goals that the learner must check by hand count neither as met nor as missed. */
export function resultText(text: LabCheckTexts, { met, unmet, unseen, byHand }: PastedResult): string {
  const total = met.length + unmet.length + unseen.length;
  return [
    text(met.length === total ? 'summary.all' : 'summary.some', { met: met.length, total }),
    unmet.length > 0 && text('summary.unmet', { count: unmet.length }),
    unseen.length > 0 && text('summary.unseen', { count: unseen.length }),
    byHand.length > 0 && text('summary.byHand', { count: byHand.length }),
  ]
    .filter(Boolean)
    .join(' ');
}

function LabCheck({ exercise, tasks, paths }: Props) {
  const lang = useLang();
  const text = labCheckTexts(lang);
  const formText = myClusterTexts(lang);
  const box = useRef<HTMLTextAreaElement>(null);
  const summary = useRef<HTMLParagraphElement>(null);
  const [refusal, setRefusal] = useState<string>();
  const job = useJob<LabRequest, LabPart>('lab-check');
  const stored = readEntry(useProgress().record, 'pasted', exercise.id);
  const [part] = job.parts;
  const judged = part?.kind === 'judged' ? part.tasks : undefined;
  const edits = useEdits(box);
  const { askFirst, dialog } = useConfirm();
  const isUnsaved = judged && lostGoals(stored, storedResult(judged, 0)) > 0;
  /** The verdicts about the text in the box. Once that changes, only the saved result is shown, with its date. */
  const fresh = edits.isChanged || isUnsaved ? undefined : judged;

  useEffect(() => {
    if (!judged) return;
    const result = storedResult(judged, Date.now());
    const save = () => {
      if (hasCheckedGoals(result)) progressStore.set('pasted', exercise.id, result);
      summary.current?.focus();
      summary.current?.scrollIntoView({ block: 'start' });
    };
    const lost = lostGoals(progressStore.get('pasted', exercise.id), result);
    const warning = text('replace.warning', { count: lost });
    askFirst(
      lost > 0 && { title: text('replace.title'), warning, action: text('replace.action') },
      save,
      job.clear,
    );
  }, [judged]);

  const resetWithMessage = (message: string | undefined) => {
    job.clear();
    setRefusal(message);
  };
  const check = async () => {
    const { importCluster } = await importWithRetry(() => import('#my-cluster/resolve/resolve.ts'));
    edits.settle();
    const result = importCluster(box.current?.value ?? '');
    if (!result.ok) return resetWithMessage(refusalText(formText, result.refusal));
    setRefusal(undefined);
    job.run({ exercise, inventory: result.inventory });
  };
  const clear = () => {
    edits.settle();
    resetWithMessage(undefined);
  };
  const edit = () => {
    setRefusal(undefined);
    edits.compare();
  };

  const problem = () => {
    if (part?.kind === 'error') return text('error', { message: part.message });
    return job.phase === 'broken' ? text('broken') : refusal;
  };
  const summaryText = () => {
    if (fresh) {
      const result = storedResult(fresh, 0);
      if (!hasCheckedGoals(result)) return text('summary.nothing');
      return text('summary.fresh', { result: resultText(text, result) });
    }
    const date = stored && new Date(stored.checkedAt).toLocaleDateString(lang, { dateStyle: 'long' });
    return stored && date ? text('summary.stored', { result: resultText(text, stored), date }) : '';
  };

  return (
    <div class="mc lc not-content" id="lab-check">
      <p ref={summary} class="lc-summary" tabIndex={-1} hidden={!fresh && !stored}>
        {summaryText()}
      </p>
      <TaskList
        text={text}
        paths={paths}
        tasks={fresh ?? (stored ? withStoredVerdicts(tasks, stored) : tasks)}
      />
      <div data-pagefind-ignore>
        <PasteForm
          text={formText}
          box={box}
          problem={problem()}
          placeholder={text('placeholder')}
          submitLabel={text(job.phase === 'running' && !part ? 'checking' : 'check')}
          isChanged={edits.isChanged && (judged ?? stored) !== undefined}
          onEdit={edit}
          onProblem={resetWithMessage}
          onAnalyse={check}
          onClear={clear}
        />
        <p class="sr-only" role="status">
          {job.phase === 'running' && !part ? text('checking') : ''}
        </p>
      </div>
      {dialog}
    </div>
  );
}

export default withErrorBoundary(LabCheck);
