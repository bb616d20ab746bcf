/** An exercise as it is played: in one language, with its scripts parsed and its checks ready to run. */
import type { Lang } from '../../i18n/language.ts';
import type { ShellWorld } from '../../shell/types.ts';
import type { Fault } from '../../simulator/hardware/types.ts';
import type { Input } from '../../simulator/kernel/types.ts';
import type { LocalQuestion } from '../quiz/local-question.ts';
import type { Condition, ScriptLine } from '../script/script.ts';
import type { Start } from '../start/start.ts';

export type World = Readonly<ShellWorld>;

export interface Goal extends Condition {
  readonly id: string;
  /** The other hosts for which the goal's check holds: the learner may have worked on the wrong one. */
  readonly elsewhere?:
    | { readonly host: string; readonly find: (world: World) => readonly string[] }
    | undefined;
}

/** Its text is shown while it is met and the step, or the named goal, is still open. */
export interface Advice extends Goal {
  readonly goal?: string | undefined;
}

export interface Question {
  readonly id: string;
  readonly text: string;
  /** The question with the answer that is right for this World. A paper lab has none. */
  readonly ask: (world?: World) => LocalQuestion;
}

/** Asked before the learner acts, and compared with the outcome afterwards. It is never graded. */
export interface Prediction extends Question {
  readonly options: readonly { readonly id: string; readonly text: string }[];
}

export interface Step {
  readonly id: string;
  /** The title of the chapter that begins here. */
  readonly chapter?: string | undefined;
  readonly title: string;
  /** Shown before the task, with a link to the `lesson`. */
  readonly idea?: string | undefined;
  readonly lesson?: string | undefined;
  /** Applied as the step begins. */
  readonly setup?: readonly Input[] | undefined;
  readonly task: string;
  /** The explanation that remains once the step is done. */
  readonly done: string;
  /** For the presenter. */
  readonly notes: string;
  readonly hints: readonly string[];
  /** One way to the goals. Any other counts too. */
  readonly solution: readonly ScriptLine[];
  readonly goals: readonly Goal[];
  /** Must hold as well, but are not listed. Their text is a warning while they do not. */
  readonly guards: readonly Goal[];
  readonly advice: readonly Advice[];
  readonly buttons: readonly { readonly label: string; readonly fault: Fault }[];
  readonly prediction?: Prediction | undefined;
  readonly questions: readonly Question[];
  /** Terminal lines that the step is about. */
  readonly show: readonly RegExp[];
  /** The same for the web interface, where a demo's lines differ there. */
  readonly showClicked?: readonly RegExp[] | undefined;
  /** Virtual time that a command may take, and the goals after it. */
  readonly timeoutMs: number;
  /** How long the clock runs on after a command, if that is not the default. */
  readonly waitMs?: number | undefined;
  readonly clock?: 'manual' | undefined;
  /** The click path is shown only as a hint. */
  readonly hidesPath?: boolean | undefined;
  /** Commands of the solution that the click path leaves in the Shell. */
  readonly inShell?: readonly string[] | undefined;
  /** A demo plays it once the goals are met, to show the outcome. */
  readonly verify?: readonly ScriptLine[] | undefined;
  readonly view?: Exercise['view'];
  /** The step changes the cluster, so its goals tell whether it has been played. */
  readonly isMilestone?: boolean | undefined;
  readonly showsOutage?: boolean | undefined;
  /** Only labs written in TypeScript hide the picture's details. */
  readonly conceal?: boolean | 'while-asking' | 'guests' | undefined;
}

/** The mistake that people usually make at the beginning of step `at`. The goals of `step` are the harm. */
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
  /** Every step shows its whole way. */
  readonly guided?: boolean | undefined;
  readonly tool?: 'arena' | 'block-builder' | undefined;
  readonly lang: Lang;
  readonly title: string;
  readonly intro: string;
  /** What is the same and what differs on real machines. */
  readonly onHardware?: string | undefined;
  /** A paper lab has none. */
  readonly start?: Start | undefined;
  /** By revision: the script that a Start's reference to this exercise stands for. */
  readonly setups: Readonly<Record<number, readonly ScriptLine[]>>;
  readonly steps: readonly Step[];
  /** The steps' ids in the order that stored positions refer to. */
  readonly releasedSteps: readonly string[];
  readonly mistake?: Mistake | undefined;
}

/** A numeric answer has a `value` and may name wrong ones by their ids; a choice has the ids of the `right` options. */
export interface ComputedAnswer {
  readonly value?: number;
  readonly tolerance?: number;
  readonly errors?: Readonly<Record<string, number>>;
  readonly right?: readonly string[];
  /** Fill the placeholders in the question's options and explanations. */
  readonly values?: Values;
}

export type Values = Readonly<Record<string, string | number>>;

/** What the `checks.ts` of a built-in exercise may export. */
export interface ExerciseCode {
  /** Named by `own: NAME`. */
  readonly checks?: Readonly<Record<string, (world: World) => boolean>>;
  /** Named by `computed: NAME`. */
  readonly answers?: Readonly<Record<string, (lang: Lang, world: World) => ComputedAnswer>>;
  /** Named by `computed: NAME` in a lab without a cluster. */
  readonly results?: Readonly<Record<string, (lang: Lang) => ComputedAnswer>>;
  /** Fill the placeholders in all texts and scripts. */
  readonly values?: (lang: Lang) => Values;
}
