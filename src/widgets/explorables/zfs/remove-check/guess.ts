/** The pool for the removal check's prediction question: up to what usage can one of two mirrors be removed? */
import { presets, type RemoveCase } from '../../../../course/models/remove-check/case.ts';
import { removeView } from '../../../../course/models/remove-check/model.ts';

export const QUESTION_CASE = presets.mirrors;

/** The answer options: pool usage in per cent. */
export const LIMIT_OPTIONS = [50, 70, 90] as const;

function isRefusedAt(used: number): boolean {
  const view = removeView({ ...QUESTION_CASE, used });
  return view.kind === 'pool' && !view.verdict.isAllowed;
}

/**
 * Returns the correct option. Undefined until the reader has raised the usage far enough for ZFS to refuse the
 * removal.
 */
export function limitOutcome({ used }: RemoveCase): string | undefined {
  return isRefusedAt(used) ? LIMIT_OPTIONS.find(isRefusedAt)?.toString() : undefined;
}
