import type { SizeProblem } from '../parse-size.ts';

/** The libzfs error message for an invalid size. */
export function sizeProblemText(problem: SizeProblem): string {
  if (problem.rule === 'size.not-a-number') return `bad numeric value '${problem.text}'`;
  if (problem.rule === 'size.suffix') return `invalid numeric suffix '${problem.suffix}'`;
  return 'numeric value is too large';
}
