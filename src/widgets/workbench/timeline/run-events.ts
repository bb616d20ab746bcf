/**
 * Builds the timeline's event list: administrative operations, such as creating a pool, merged with faults and their
 * consequences.
 */
import { succeededLine, typedLine } from '#shell/typed-line.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { StoryFormatOptions } from '#simulator/story/format.ts';
import { type Operation, operationsOf } from '#simulator/story/operations.ts';
import { poolOperationsOf } from '#simulator/story/pool-operations.ts';
import type { ShownStep } from './shown-step.ts';
import { timelineTexts } from './texts.ts';

function describeOperation(operation: Operation, { lang, guest }: StoryFormatOptions): ShownStep {
  const { seq, atMs, kind, host, other = '', error, isMinor = false } = operation;
  const about = operation.isGuest ? operation.about.map(guest) : operation.about;
  const name = about.join(', ') || '–';
  return {
    key: seq,
    atMs,
    kind,
    about,
    isMinor,
    isConsequence: false,
    text: timelineTexts(lang)(`event.${kind}`, { name, host, other }),
    ...(error === undefined ? {} : { detail: error }),
  };
}

/** Merges the operations since `startMs` into `steps`, in chronological order. */
export function runEvents(
  world: Readonly<ShellWorld>,
  steps: readonly ShownStep[],
  startMs: number,
  formatOptions: StoryFormatOptions,
): readonly ShownStep[] {
  const operations = [
    ...operationsOf(world, succeededLine).filter(({ atMs }) => atMs >= startMs),
    ...poolOperationsOf(world, startMs, typedLine),
  ];
  // Avoid listing a command twice if `steps` already quotes it as the cause of other events.
  const quoted = new Set(steps.filter(({ kind }) => kind === 'typed').map(({ text }) => text));
  const operationSteps = operations
    .map((operation) => describeOperation(operation, formatOptions))
    .filter(({ text }) => !quoted.has(text));
  return [...steps, ...operationSteps].sort((a, b) => a.key - b.key);
}
