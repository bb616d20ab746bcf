/** The types that labs written in TypeScript import. */
import type { ShellWorld } from '../../shell/types.ts';
import type { Fault } from '../../simulator/hardware/types.ts';

export interface BothLanguages {
  readonly de: string;
  readonly en: string;
}

/** An answer to a question a program asks: to the first question not answered yet that contains `to`. */
interface PreparedAnswer {
  readonly to: string;
  readonly line: string;
}

/** One command line on one host, and the answers to what its program may ask. */
export interface TypedCommand {
  /** Host; its terminal session has the same name. */
  readonly on: string;
  readonly line: string;
  readonly answers?: readonly PreparedAnswer[];
  /** For a program that never ends by itself: it is watched until this is true, then Ctrl-C is pressed. */
  readonly until?: (world: Readonly<ShellWorld>) => boolean;
}

/** Something that must be true of the World; the sentence says what is wrong when it is not. */
interface DemoCheck {
  readonly id: string;
  readonly isMet: (world: Readonly<ShellWorld>) => boolean;
  readonly reason: BothLanguages;
}

export interface DemoStep {
  readonly id: string;
  /** A few words for the list of steps. */
  readonly title: BothLanguages;
  /** What happens in the rack before anything is typed. */
  readonly faults?: readonly Fault[];
  readonly commands: readonly TypedCommand[];
  /** What happens, for the line below the terminal. */
  readonly caption: BothLanguages;
  /** What the presenter says. */
  readonly say: BothLanguages;
  readonly checks: readonly DemoCheck[];
  /** Does it change the cluster, so that its checks tell whether it has been played? */
  readonly isMilestone: boolean;
  /** Virtual milliseconds a command may run, and again the checks may take to come true. */
  readonly timeoutMs: number;
}
