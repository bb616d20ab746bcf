/** Validates property values from the command line and converts them to stored form. */
import { parseDatasetProperty, type ValueContext } from '#simulator/zfs/dataset/property-value.ts';
import { valueProblemText } from '#simulator/zfs/texts/dataset-refusal.ts';
import type { Invocation } from '../openzfs/invocation.ts';
import { ownerName } from './accounts.ts';
import type { Assignments } from './property-arguments.ts';

/** Converts all properties. The first invalid one ends the command with the message `what: reason`. */
export function storedValues(
  call: Invocation,
  props: Assignments,
  context: ValueContext,
  what: string,
  exitCode = 1,
): Record<string, string> {
  const values: Record<string, string> = {};
  for (const [typed, text] of props) {
    const stored = parseDatasetProperty(typed, text, {
      ownerName: (owned) => ownerName(call, owned),
      ...context,
    });
    if (!stored.ok) call.fail(`${what}: ${valueProblemText(stored.problem)}`, exitCode);
    values[stored.name] = stored.value;
  }
  return values;
}
