/**
 * Types for the OpenZFS tools and their subcommands. They add a `run` function to the syntax declarations in
 * `shape.ts`.
 */
import type { ProgramRun } from '../../types.ts';
import type { Invocation } from './invocation.ts';
import type { SubcommandShape, ToolShape } from './shape.ts';

export interface Subcommand extends SubcommandShape {
  readonly run: (call: Invocation) => ProgramRun;
}

export interface Tool extends ToolShape {
  readonly groups: readonly (readonly Subcommand[])[];
}
