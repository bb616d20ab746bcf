/** Shows a simulation's progress, or the reason why it stopped. */
import type { ClusterTexts } from '#my-cluster/sentences/texts.ts';
import { JobBar } from '../../ui/job/JobBar.tsx';
import type { FailureSimulation } from './useSimulation.ts';

interface Props {
  readonly text: ClusterTexts;
  readonly simulation: FailureSimulation;
}

function problemOf({ text, simulation: { phase, error } }: Props): string {
  if (error !== undefined) return text('report.error', { message: error });
  return phase === 'cancelled' || phase === 'broken' ? text(`report.${phase}`) : '';
}

export function Progress({ text, simulation }: Props) {
  const { phase, done, total, run, cancel } = simulation;
  return (
    <div class="mc-progress">
      <p class="mc-problem" role="alert">
        {problemOf({ text, simulation })}
      </p>
      <JobBar
        phase={phase}
        run={run}
        cancel={cancel}
        progress={total ? done / total : 0}
        label={total === undefined ? text('report.building') : text('report.progress', { done, total })}
        buttonLabels={{ cancel: text('report.cancel'), again: text('report.again') }}
      />
    </div>
  );
}
