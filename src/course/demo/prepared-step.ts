/**
 * A snapshot of a demo's run at the start of a step. Like a packed World, its text is a cache valid only for the
 * build that wrote it.
 */
import type { ShellWorld } from '#shell/types.ts';
import type { JournalEntry } from '#simulator/kernel/simulation.ts';
import { packWorld, unpackWorld } from '../start/packed-world.ts';
import type { StepMark } from './player.ts';

export interface PreparedStep {
  /** The inputs that lead from the demo's Start to `world`. */
  readonly entries: readonly JournalEntry[];
  readonly marks: readonly (StepMark | undefined)[];
  readonly world: Readonly<ShellWorld>;
}

export function packStep({ world, ...header }: PreparedStep): string {
  return `${JSON.stringify(header)}\n${packWorld(world)}`;
}

export function unpackStep(text: string): PreparedStep {
  const headerEnd = text.indexOf('\n');
  return { ...JSON.parse(text.slice(0, headerEnd)), world: unpackWorld(text.slice(headerEnd)) };
}
