/** Defines which inputs a task's page can send. A journal with other inputs was not produced by that page. */
import { specOf } from '#shell/on-demand.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import type { Input } from '#simulator/kernel/types.ts';
import type { Incident } from '../../drill/incident.ts';
import { otherJobs } from '../../drill/other-jobs.ts';
import { JOBS } from '../../drill/remote-hands.ts';
import type { Exercise } from '../../exercise/exercise.ts';
import { formatFault } from '../../script/directives.ts';
import type { Start } from '../../start/start.ts';

export type InputRule = (input: Input) => boolean;

/**
 * The fault kinds that a drill offers as jobs for the on-site technician. `reset` is added because scripts use it for
 * switching a host off and on again, which every page can do.
 */
const JOB_NAMES: readonly string[] = [...Object.values(JOBS).flat(), 'reset'];

/** Faults that need a button in the exercise. The cluster picture's menus offer all other kinds. */
const ONLY_BY_BUTTON: readonly Fault['kind'][] = ['partition', 'heal', 'hang-nic'];

/**
 * Returns the rule for a ticket drill: it allows terminal and web interface input and the technician's jobs, except
 * starting the dead node.
 */
export function drillInputRule({ deadNode }: Pick<Incident, 'deadNode'>): InputRule {
  return (input) => {
    if (input.kind !== 'hardware.fault') return input.kind.startsWith('shell.');
    const { fault } = input;
    const startsDeadNode = (fault.kind === 'power-on' || fault.kind === 'reset') && fault.host === deadNode;
    return JOB_NAMES.includes(fault.kind) && !startsDeadNode;
  };
}

/**
 * Allows input from the terminals, the web interface and the cluster picture, and the faults that the exercise names.
 */
function labInputRule({ steps }: Exercise): InputRule {
  const named = steps.flatMap(({ buttons, solution, setup = [] }) =>
    [...buttons, ...solution, ...setup].flatMap((one) => ('fault' in one ? formatFault(one.fault) : [])),
  );
  return (input) =>
    input.kind !== 'hardware.fault' ||
    !ONLY_BY_BUTTON.includes(input.fault.kind) ||
    named.includes(formatFault(input.fault));
}

/**
 * Returns the rule for an exercise with steps. A drill has no cluster picture, so it allows only the usual drill
 * inputs and the faults from `otherJobs`.
 */
export function stepInputRule(exercise: Exercise, { cluster }: Start): InputRule {
  if (exercise.kind === 'lab') return labInputRule(exercise);
  const isUsual = drillInputRule({ deadNode: undefined });
  const offered = otherJobs(exercise, specOf(cluster)).map(formatFault);
  return (input) =>
    isUsual(input) || (input.kind === 'hardware.fault' && offered.includes(formatFault(input.fault)));
}
