/** The runtime form of an exercise: in one language, with its scripts parsed and its checks ready to run. */
import type { Lang } from '#i18n/language.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import type { Input } from '#simulator/kernel/types.ts';
import type { LocalQuestion } from '../quiz/local-question.ts';
import type { Condition, ScriptLine } from '../script/script.ts';
import type { Start } from '../start/start.ts';

export type World = Readonly<ShellWorld>;

export interface Goal extends Condition {
  readonly id: string;
  /**
   * Detects work on the wrong host: `host` is the intended one, and `find` returns the others on which the goal's
   * check holds.
   */
  readonly elsewhere?:
    | { readonly host: string; readonly find: (world: World) => readonly string[] }
    | undefined;
}

/** A message shown while its condition is met and the step, or the named goal, is still open. */
export interface Advice extends Goal {
  readonly goal?: string | undefined;
}

export interface Question {
  readonly id: string;
  readonly text: string;
  /** Builds the question with the correct answer for this World. A lab without a cluster passes no World. */
  readonly ask: (world?: World) => LocalQuestion;
}

/** A question that is asked before the learner acts and compared with the outcome afterwards. It is never graded. */
export interface Prediction extends Question {
  readonly options: readonly { readonly id: string; readonly text: string }[];
}

export interface Step {
  readonly id: string;
  /** The title of the chapter that begins here. */
  readonly chapter?: string | undefined;
  readonly title: string;
  /** The idea behind the step, shown before the task with a link to the `lesson`. */
  readonly idea?: string | undefined;
  readonly lesson?: string | undefined;
  /** Inputs that are applied when the step begins. */
  readonly setup?: readonly Input[] | undefined;
  readonly task: string;
  /** The explanation that remains once the step is done. */
  readonly done: string;
  /** Explains how the goals can be met before the step opens. It is shown only if they were. */
  readonly alreadyDone?: string | undefined;
  /** Speaker notes for the presenter. */
  readonly notes: string;
  readonly hints: readonly string[];
  /** A sample solution. Any other way of reaching the goals counts too. */
  readonly solution: readonly ScriptLine[];
  readonly goals: readonly Goal[];
  /** Unlisted conditions that must also hold. While one fails, its text is shown as a warning. */
  readonly guards: readonly Goal[];
  readonly advice: readonly Advice[];
  readonly buttons: readonly { readonly label: string; readonly fault: Fault }[];
  readonly prediction?: Prediction | undefined;
  readonly questions: readonly Question[];
  /** Patterns for the terminal lines to highlight. */
  readonly show: readonly RegExp[];
  /** Replaces `show` if a demo's lines differ when it is played in the web interface. */
  readonly showClicked?: readonly RegExp[] | undefined;
  /** The virtual time allowed for a command, and for the goals to be met after it. */
  readonly timeoutMs: number;
  /** How long the clock runs on after a command, if that is not the default. */
  readonly waitMs?: number | undefined;
  readonly clock?: 'manual' | undefined;
  /** Whether the click path through the web interface is hidden until the learner asks for a hint. */
  readonly hidesPath?: boolean | undefined;
  /** Solution commands that the click path still runs in the Shell. */
  readonly inShell?: readonly string[] | undefined;
  /** A script that a demo plays once the goals are met, to show the outcome. */
  readonly verify?: readonly ScriptLine[] | undefined;
  readonly view?: Exercise['view'];
  /** Whether the step changes the cluster, so that its goals show whether it has been played. */
  readonly isMilestone?: boolean | undefined;
  readonly showsOutage?: boolean | undefined;
}

/**
 * A common mistake at the beginning of step `at`. The goals of `step` describe the damage, and `wayBack` repairs it.
 */
export interface Mistake {
  readonly at: string;
  readonly step: Step;
  readonly wayBack: Step;
}

export interface Exercise {
  readonly id: string;
  readonly revision: number;
  readonly kind: 'lab' | 'drill' | 'demo' | 'exam';
  readonly lesson?: string | undefined;
  readonly minutes?: number | undefined;
  readonly view?: 'cluster' | 'pool' | undefined;
  readonly needsNewest?: boolean | undefined;
  /** Whether every step shows its full solution. */
  readonly guided?: boolean | undefined;
  readonly tool?: 'arena' | 'block-builder' | undefined;
  readonly lang: Lang;
  readonly title: string;
  readonly intro: string;
  /** Describes how the exercise compares with real machines. */
  readonly onHardware?: string | undefined;
  /** The steps of "Build a cluster" that the lab repeats, and what it says to a learner who has done them. */
  readonly firstHour?: { readonly steps: readonly string[]; readonly text: string } | undefined;
  /** The initial state of the cluster. Absent for a lab without a cluster. */
  readonly start?: Start | undefined;
  /** The folders with the backups that the task relies on. Losing one of those is harm. */
  readonly backups?: readonly string[] | undefined;
  /** The setup script that runs when a Start refers to this exercise, by revision. */
  readonly setups: Readonly<Record<number, readonly ScriptLine[]>>;
  readonly steps: readonly Step[];
  /** The steps' ids in the order that stored positions refer to. */
  readonly releasedSteps: readonly string[];
  readonly mistake?: Mistake | undefined;
}

/**
 * The answer to a question, computed by the exercise's code. A numeric answer has a `value` and may list typical
 * wrong values in `errors`; a choice has the ids of the `right` options.
 */
export interface ComputedAnswer {
  readonly value?: number;
  readonly tolerance?: number;
  readonly errors?: Readonly<Record<string, number>>;
  readonly right?: readonly string[];
  /** Values for the placeholders in the question's options and explanations. */
  readonly values?: Values;
}

export type Values = Readonly<Record<string, string | number>>;

/** The optional exports of a built-in exercise's `checks.ts`. */
export interface ExerciseCode {
  /** Custom checks, which the exercise file refers to with `own: NAME`. */
  readonly checks?: Readonly<Record<string, (world: World) => boolean>>;
  /** Functions that compute an answer from the World. A question refers to one with `computed: NAME`. */
  readonly answers?: Readonly<Record<string, (lang: Lang, world: World) => ComputedAnswer>>;
  /** Functions that compute an answer in a lab without a cluster, also referred to with `computed: NAME`. */
  readonly results?: Readonly<Record<string, (lang: Lang) => ComputedAnswer>>;
  /** Returns values for the placeholders in all texts and scripts. */
  readonly values?: (lang: Lang) => Values;
}
