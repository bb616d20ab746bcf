import { useLayoutEffect, useState } from 'preact/hooks';
import { EMPTY_PROGRESS, type SavedProgress } from '#course/progress/saved-progress.ts';
import { type ProgressProblem, progressStore } from './store.ts';

interface ProgressState {
  readonly record: SavedProgress;
  readonly problem: ProgressProblem | undefined;
  /** Whether storage has been read. False on the server and in the first render, when the record is empty. */
  readonly isLoaded: boolean;
}

/** Returns the learner's saved progress. The component renders again when it changes, in this tab or another. */
export function useProgress(): ProgressState {
  const [state, setState] = useState<ProgressState>({
    record: EMPTY_PROGRESS,
    problem: undefined,
    isLoaded: false,
  });
  useLayoutEffect(() => {
    const read = () =>
      setState({ record: progressStore.record, problem: progressStore.problem, isLoaded: true });
    read();
    return progressStore.subscribe(read);
  }, []);
  return state;
}
