/** The types that labs written in TypeScript import. */
import type { ShellWorld } from '../../shell/types.ts';
import type { Fault } from '../../simulator/hardware/types.ts';

export interface BothLanguages {
  readonly de: string;
  readonly en: string;
}

/** A reply to a program's prompt. It is sent to the first unanswered prompt that contains `to`. */
interface PreparedAnswer {
  readonly to: string;
  readonly line: string;
}

/** One command line on one host, with replies to its prompts. */
export interface TypedCommand {
  /** The host on which the command runs. Its terminal session has the same name. */
  readonly on: string;
  readonly line: string;
  readonly answers?: readonly PreparedAnswer[];
  /** For a program that never ends by itself: it is watched until this is true, then Ctrl-C is pressed. */
  readonly until?: (world: Readonly<ShellWorld>) => boolean;
}

/** A condition on the World. `reason` describes the problem when it is not met. */
interface DemoCheck {
  readonly id: string;
  readonly isMet: (world: Readonly<ShellWorld>) => boolean;
  readonly reason: BothLanguages;
}

export interface DemoStep {
  readonly id: string;
  /** A few words for the list of steps. */
  readonly title: BothLanguages;
  /** Hardware faults that are applied before the commands. */
  readonly faults?: readonly Fault[];
  readonly commands: readonly TypedCommand[];
  /** The description shown below the terminal. */
  readonly caption: BothLanguages;
  /** The presenter's notes. */
  readonly say: BothLanguages;
  readonly checks: readonly DemoCheck[];
  /** Whether the step changes the cluster, so that its checks reveal whether it has run. */
  readonly isMilestone: boolean;
  /** The virtual milliseconds allowed for a command, and separately for the checks to become true. */
  readonly timeoutMs: number;
}

/** A step of the live demo of 0.2.0. A lab that reuses it as setup plays only the fields of `DemoStep`. */
export interface ScriptStep extends DemoStep {
  readonly verify?: readonly TypedCommand[];
  readonly settleMs?: number;
  readonly result?: BothLanguages;
  readonly highlight?: readonly RegExp[];
  readonly view?: 'pool';
  readonly showsOutage?: boolean;
}

export interface Screenplay {
  readonly id: string;
  readonly scenario: string;
  readonly steps: readonly ScriptStep[];
}
