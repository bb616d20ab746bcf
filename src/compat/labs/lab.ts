/** The types of labs written in TypeScript: their tasks, checks and hints. */
import type { Fault } from '../../simulator/hardware/types.ts';
import type { LabQuestion, PaperQuestion } from './question.ts';
import type { BothLanguages, DemoStep } from './screenplay.ts';

/** A hardware fault or repair that the learner can trigger with a button. */
export interface LabFault {
  readonly label: BothLanguages;
  readonly fault: Fault;
}

type Check = DemoStep['checks'][number];

/**
 * A condition of a step. With a `goal`, it is an item of the checklist. Without one, it is a guard: its `reason`
 * appears as a warning while it is not met.
 */
export interface LabCheck extends Check {
  readonly goal?: BothLanguages;
  /** Explains a near miss. Shown while the goal is open and `when` is true. */
  readonly advice?: { readonly when: Check['isMet']; readonly text: BothLanguages };
}

/**
 * One task of a lab. `commands` and `faults` are a sample solution; `checks` inspect only the state, so any solution
 * counts. `caption` is the task, and `say` the explanation shown once it is done.
 */
export interface LabStep extends DemoStep {
  readonly checks: readonly LabCheck[];
  /** If set, commands and faults do not start the clock; the learner does, when ready to watch. */
  readonly clock?: 'manual';
  /** Virtual time that the goals may need after a command has ended, if that is more than a few seconds. */
  readonly waitMs?: number;
  /**
   * Hides the workbench's counters and explanations where they would give away an answer. With `'while-asking'`, the
   * learner watches until the goals are reached and a question is open. `'guests'` also hides which guest is on which node.
   */
  readonly conceal?: boolean | 'while-asking' | 'guests';
  /** The hints, ordered from a gentle nudge to nearly the full answer. */
  readonly hints: readonly BothLanguages[];
  readonly buttons?: readonly LabFault[];
  /** Questions that are asked once the checks are met. */
  readonly questions?: readonly LabQuestion[];
}

/** A common real-world mistake in this lab, and the recovery from it. */
export interface WrongTurn {
  /** The id of the step at whose start the mistake is made. */
  readonly at: string;
  /** The mistake: `caption` describes the action and `say` its consequences. Its checks detect the harm. */
  readonly step: DemoStep;
  /** The recovery. Its checks confirm that the harm is repaired, or that nothing more is lost. */
  readonly wayBack: DemoStep;
}

/** The fields shared by labs with and without a cluster. */
interface LabBase {
  /** The lab's id, such as `LAB-01`. A short lab uses its lesson's id, such as `L1.2`. */
  readonly id: string;
  readonly title: BothLanguages;
  readonly goal: BothLanguages;
  /** Overrides the estimate of `labMinutes`. */
  readonly minutes?: number;
  /** A note on how the lab compares with real hardware. */
  readonly onHardware: BothLanguages;
}

export interface Lab extends LabBase {
  readonly scenario: string;
  /** The view that the workbench opens with. Defaults to the cluster. */
  readonly view?: 'cluster' | 'pool';
  /** Set if the lab needs a feature that older releases of Proxmox VE lack. */
  readonly needsNewest?: true;
  /** Setup steps that run before the learner begins. */
  readonly before: readonly DemoStep[];
  readonly steps: readonly LabStep[];
  /** A common mistake to demonstrate, if the lab has one. */
  readonly wrongTurn?: WrongTurn;
}

/** A step that is done with pen and paper. */
export interface PaperStep extends Pick<LabStep, 'id' | 'title' | 'caption' | 'say' | 'hints'> {
  readonly questions: readonly PaperQuestion[];
}

/** A lab without a cluster. */
export interface PaperLab extends LabBase {
  /** The widget that the tasks refer to, shown beside them. `arena` is the architecture comparison. */
  readonly tool?: 'arena' | 'block-builder';
  readonly steps: readonly PaperStep[];
}
