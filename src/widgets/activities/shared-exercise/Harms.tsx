/** Tells the learner of a solved drill about the harm that a trainer's results would show. */
import { useEffect, useState } from 'preact/hooks';
import type { Exercise } from '../../../course/exercise/exercise.ts';
import type { Start } from '../../../course/start/start.ts';
import { TaskRunner } from '../../workbench/scene/task-runner.ts';
import { drillTexts } from '../drill/texts.ts';
import { Warnings } from '../drill/Verdict.tsx';
import { harmsDone } from './harms-done.ts';
import type { StepsStore } from './kept-attempt.ts';

interface Props {
  readonly drill: Exercise;
  readonly start: Start;
  readonly store: StepsStore;
}

export function Harms({ drill, start, store: { finishedRun } }: Props) {
  const text = drillTexts(drill.lang);
  const [harms, setHarms] = useState<readonly string[]>();
  useEffect(() => {
    const runner = new TaskRunner();
    if (finishedRun !== undefined) void runner.run(harmsDone(drill, start, finishedRun), setHarms);
    return () => runner.abort();
  }, [finishedRun]);
  return (
    <div class="played-harms" role="status">
      {harms?.length === 0 ? <p>{text('noHarm')}</p> : null}
      <Warnings title={text('harm')} items={harms?.map((harm) => `${harm}.`) ?? []} />
    </div>
  );
}
