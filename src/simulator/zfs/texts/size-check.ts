/** Checks a size that was typed as an option. */

import { readSize } from '../parse-size.ts';
import { sizeProblemText } from './size-problem.ts';

/** Returns the error message for an invalid size; undefined for a valid one. */
export function sizeProblem(text: string): string | undefined {
  const size = readSize(text);
  return size.ok ? undefined : sizeProblemText(size.problem);
}
