/** The types of the ticket format of version 0.2, in which `labs/drills/<name>.ts` exports a `Ticket`. */

import type { Layout, NodeRole } from '../../course/exercise/drill-schema.ts';
import type { Names } from '../../course/exercise/ticket-names.ts';
import type { ShellWorld } from '../../shell/types.ts';
import type { SimEvent } from '../../simulator/kernel/types.ts';
import type { BothLanguages } from '../labs/screenplay.ts';

export type { BothLanguages, Layout, NodeRole };

/** The data from which goals and harms are evaluated. */
export interface Evidence {
  readonly world: Readonly<ShellWorld>;
  readonly names: Names;
  readonly layout: Layout;
  readonly nodes: readonly string[];
  readonly vmids: readonly string[];
  /** Virtual time at which the learner took over, and the events since. */
  readonly startMs: number;
  readonly events: readonly SimEvent[];
}

/** A goal or a harm: a statement and whether it is true. */
export interface Finding {
  readonly text: BothLanguages;
  readonly holds: (evidence: Evidence) => boolean;
}

export interface Drill {
  /** Id of the lesson to reread. */
  readonly lesson: string;
  /** Differences from the ticket's layout. */
  readonly layout?: Partial<Layout>;
  /** Script that breaks the cluster. A line that begins with `?` may fail. */
  readonly setup: string;
  /** A node that cannot be switched on again. */
  readonly deadNode?: NodeRole;
  /**
   * The commands that reveal the cause. Each is a script line, with any answers to its prompts, and a text that its
   * output contains.
   */
  readonly clues: readonly (readonly [line: string, output: string])[];
  readonly cause: BothLanguages;
  readonly fix: BothLanguages;
  /** One script that reaches the goals without harm. */
  readonly solution: string;
  /** Harms that no fix can avoid. They are not held against the learner. */
  readonly unavoidable?: readonly Finding[];
  /** The tempting fix and the harm that it does. */
  readonly trap: { readonly text: BothLanguages; readonly script: string; readonly harm: Finding };
}

/**
 * A reported symptom, with one drill per possible cause. Its text, goals and first hint must be true for every cause.
 */
export interface Ticket {
  readonly from: BothLanguages;
  readonly text: BothLanguages;
  readonly layout: Layout;
  readonly goals: readonly Finding[];
  readonly hint: BothLanguages;
  /** Harms beyond those that every drill checks. */
  readonly harms?: readonly Finding[];
  readonly drills: readonly Drill[];
}
