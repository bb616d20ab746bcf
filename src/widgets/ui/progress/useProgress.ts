import { useLayoutEffect, useState } from 'preact/hooks';
import { EMPTY_RECORD, type LearnerRecord } from '../../../course/progress/saved-progress.ts';
import { type RecordProblem, recordStore } from './store.ts';

interface RecordState {
  readonly record: LearnerRecord;
  readonly problem: RecordProblem | undefined;
  /** Whether storage has been read. False on the server and in the first render, when the record is empty. */
  readonly isLoaded: boolean;
}

/** The learner record. The component renders again when it changes, in this tab or another. */
export function useRecord(): RecordState {
  const [state, setState] = useState<RecordState>({
    record: EMPTY_RECORD,
    problem: undefined,
    isLoaded: false,
  });
  useLayoutEffect(() => {
    const read = () => setState({ record: recordStore.record, problem: recordStore.problem, isLoaded: true });
    read();
    return recordStore.subscribe(read);
  }, []);
  return state;
}
