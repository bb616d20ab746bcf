/** The vocabulary of labs: what is to be brought about, how it is recognised, and what helps on the way. */
import type { Fault } from '../../simulator/hardware/types.ts';
import type { LabQuestion, PaperQuestion } from './question.ts';
import type { BothLanguages, DemoStep } from './screenplay.ts';

/** Something in the rack that the learner may break or mend by a button. */
export interface LabFault {
  readonly label: BothLanguages;
  readonly fault: Fault;
}

type Check = DemoStep['checks'][number];

/** With a `goal`, an item of the checklist. Without one, a guard: its `reason` appears as a warning while it is not met. */
export interface LabCheck extends Check {
  readonly goal?: BothLanguages;
  /** Explains a near miss. Shown while the goal is open and `when` is true. */
  readonly advice?: { readonly when: Check['isMet']; readonly text: BothLanguages };
}

/**
 * One thing to bring about. `commands` (and `faults`) are one way there, `checks` look at the state alone: any way counts.
 * `caption` is the task, `say` what there is to know once it is done.
 */
export interface LabStep extends DemoStep {
  readonly checks: readonly LabCheck[];
  /** Commands and faults do not start the clock: the learner does, when ready to watch. */
  readonly clock?: 'manual';
  /** Virtual time that the goals may need after a command has ended, if that is more than a few seconds. */
  readonly waitMs?: number;
  /**
   * Hides the workbench's counters and explanations where they would give away an answer. With `'while-asking'`, the
   * learner watches until the goals are reached and a question is open. `'guests'` also hides which guest is on which node.
   */
  readonly conceal?: boolean | 'while-asking' | 'guests';
  /** From a nudge to nearly the answer. */
  readonly hints: readonly BothLanguages[];
  readonly buttons?: readonly LabFault[];
  /** Asked once the checks are met. */
  readonly questions?: readonly LabQuestion[];
}

/** The mistake that people really make here, and the way back. */
export interface WrongTurn {
  /** Step at whose beginning it is made. */
  readonly at: string;
  /** `caption` tells what is done, `say` what it has led to; its checks are the harm. */
  readonly step: DemoStep;
  /** Its checks say that the harm is mended, or that nothing more is lost. */
  readonly wayBack: DemoStep;
}

/** What labs with and without a cluster have in common. */
interface LabSheet {
  /** `LAB-01`; that of a short lab is its lesson's: `L1.2`. */
  readonly id: string;
  readonly title: BothLanguages;
  readonly goal: BothLanguages;
  /** Overrides the estimate of `labMinutes`. */
  readonly minutes?: number;
  /** What is the same and what differs on real machines. */
  readonly onHardware: BothLanguages;
}

export interface Lab extends LabSheet {
  readonly scenario: string;
  /** The view that the workbench opens with. Defaults to the cluster. */
  readonly view?: 'cluster' | 'pool';
  /** It is about something that older releases of Proxmox VE do not have. */
  readonly needsNewest?: true;
  /** Played before the learner begins. */
  readonly before: readonly DemoStep[];
  readonly steps: readonly LabStep[];
  /** Absent where people take none. */
  readonly wrongTurn?: WrongTurn;
}

/** A step that is done with pen and paper. */
export interface PaperStep extends Pick<LabStep, 'id' | 'title' | 'caption' | 'say' | 'hints'> {
  readonly questions: readonly PaperQuestion[];
}

/** A lab without a cluster. */
export interface PaperLab extends LabSheet {
  /** The widget that its tasks refer to. It is shown beside them. */
  readonly tool?: 'arena' | 'block-builder';
  readonly steps: readonly PaperStep[];
}
