/** Validates exercise files in a web worker, and shows the progress and the problems found. */
import { useEffect, useRef } from 'preact/hooks';
import type { ValidationRequest, ValidationResult } from '#course/make-exercise/validate-file.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { JobBar } from '../../ui/job/JobBar.tsx';
import { useJob } from '../../ui/job/useJob.ts';
import { exerciseProblemText } from '../shared-exercise/link-and-messages.ts';
import { makeExerciseTexts } from './texts.ts';

export const hasPassed = (result: ValidationResult) => 'problems' in result && result.problems.length === 0;

interface Props {
  /** The contents of the exercise files to check. Passing a new array restarts the check. */
  readonly files: readonly string[];
  /** Called for each file as soon as it is checked. */
  readonly onResult: (result: ValidationResult, index: number) => void;
}

export function Validation({ files, onResult }: Props) {
  const lang = useLang();
  const text = makeExerciseTexts(lang);
  const job = useJob<ValidationRequest, ValidationResult>('exercise-check');
  const reported = useRef(0);
  const run = async () => {
    const { checkSentences } = await importWithRetry(() => import('./files.ts'));
    job.run({ files, lang, sentences: checkSentences(lang) });
  };
  useEffect(() => {
    reported.current = 0;
    void run();
    return job.clear;
  }, [files]);
  useEffect(() => {
    for (const result of job.parts.slice(reported.current)) onResult(result, reported.current++);
  }, [job.parts]);
  return (
    <>
      <JobBar
        phase={job.phase}
        progress={(job.parts.length + 0.5) / files.length}
        label={text('check.running')}
        buttonLabels={{ cancel: text('cancel'), again: text('check.again') }}
        run={run}
        cancel={job.cancel}
      />
      <p role="status">
        {job.phase === 'cancelled' || job.phase === 'broken' ? text(`check.${job.phase}`) : null}
      </p>
    </>
  );
}

interface ProblemsProps {
  readonly result: ValidationResult;
  /**
   * Whether the exercise was recorded in "Make an exercise". The advice then refers to the recording instead of lines in a
   * file.
   */
  readonly isRecorded?: boolean;
}

export function Problems({ result, isRecorded = false }: ProblemsProps) {
  const lang = useLang();
  const text = makeExerciseTexts(lang);
  if ('refusal' in result) return <p class="maker-warning">{exerciseProblemText(lang, result.refusal)}</p>;
  return (
    <>
      {result.problems.map(({ cause, step = 1, line, message }) => (
        <div key={`${line} ${message}`} class="maker-warning">
          <p>
            {text(`problem.${cause}`, { step })}{' '}
            {isRecorded ? text(`advice.${cause}`) : text('advice.file', { line })}
          </p>
          <details>
            <summary>{text('check.details')}</summary>
            <p lang="en">{message}</p>
          </details>
        </div>
      ))}
    </>
  );
}
