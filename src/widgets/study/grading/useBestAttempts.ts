/** Keeps the best of the attempts that a merge has left side by side, now that their tasks are at hand to grade them. */
import { useEffect, useState } from 'preact/hooks';
import type { AssignedTask } from '#course/assignment/assignment.ts';
import { gradeAttempts } from '#course/assignment/grade-attempts.ts';
import type { TicketEntry } from '#course/drill/tickets.ts';
import { contestsIn } from '#course/progress/attempts.ts';
import { withBestAttempts } from '#course/progress/import.ts';
import { progressStore } from '../../ui/progress/store.ts';
import { useGrader } from './useGrader.ts';

/**
 * `tasks` are listed by the id of the work on them. Returns false while it grades. If grading fails, all attempts stay
 * for the next visit.
 */
export function useBestAttempts(
  tasks: ReadonlyMap<string, AssignedTask>,
  tickets: readonly TicketEntry[],
): boolean {
  const grade = useGrader(tickets);
  const [isSettled, setSettled] = useState(
    () => !contestsIn(progressStore.record).some(([id]) => tasks.has(id)),
  );
  useEffect(() => {
    if (isSettled) return;
    void gradeAttempts([progressStore.record], tasks, grade)
      .catch(() => undefined)
      .then((standings) => {
        if (standings) progressStore.update((record) => withBestAttempts(record, standings));
        setSettled(true);
      });
  }, []);
  return isSettled;
}
