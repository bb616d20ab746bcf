/** The inputs that the page of a task can send. A journal with any other was not written by that page. */
import type { Fault } from '../../../simulator/hardware/types.ts';
import type { Input } from '../../../simulator/kernel/types.ts';
import type { Incident } from '../../drill/incident.ts';
import { JOBS } from '../../drill/remote-hands.ts';
import type { Exercise } from '../../exercise/exercise.ts';
import { faultWords } from '../../script/directives.ts';

export type InputRule = (input: Input) => boolean;

/** Scripts write `reset` for switching a host off and on again, which every page can do. */
const JOB_NAMES: readonly string[] = [...Object.values(JOBS).flat(), 'reset'];

/** The menus of the picture offer every other kind. */
const ONLY_BY_BUTTON: readonly Fault['kind'][] = ['partition', 'heal'];

/** The terminals and the web interface, and the jobs of the technician. */
export function drillInputs({ deadNode }: Pick<Incident, 'deadNode'>): InputRule {
  return (input) => {
    if (input.kind !== 'hardware.fault') return input.kind.startsWith('shell.');
    const { fault } = input;
    const startsDeadNode = (fault.kind === 'power-on' || fault.kind === 'reset') && fault.host === deadNode;
    return JOB_NAMES.includes(fault.kind) && !startsDeadNode;
  };
}

/** The terminals, the web interface and the picture, and the faults that the exercise names. A drill has `otherJobs`. */
export function labInputs({ kind, steps }: Exercise): InputRule {
  const named = steps.flatMap(({ buttons, solution, setup = [] }) =>
    [...buttons, ...solution, ...setup].flatMap((one) => ('fault' in one ? faultWords(one.fault) : [])),
  );
  return (input) =>
    input.kind !== 'hardware.fault' ||
    !ONLY_BY_BUTTON.includes(input.fault.kind) ||
    (kind !== 'lab' && input.fault.kind !== 'partition') ||
    named.includes(faultWords(input.fault));
}
