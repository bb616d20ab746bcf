/** The lesson's question: up to which usage can one of two mirrors be removed? */
import { presets, type RemoveCase } from '../../../../course/models/remove-check/case.ts';
import { removeView } from '../../../../course/models/remove-check/model.ts';

export const ASKED_CASE = presets.mirrors;

/** The usages, in percent, that the reader can guess. */
export const GUESSED_LIMITS = [50, 70, 90] as const;

function isRefusedAt(used: number): boolean {
  const view = removeView({ ...ASKED_CASE, used });
  return view.kind === 'pool' && !view.verdict.isAllowed;
}

/** Returns the answer. Undefined until the reader has raised the usage far enough for ZFS to refuse. */
export function limitOutcome({ used }: RemoveCase): string | undefined {
  return isRefusedAt(used) ? GUESSED_LIMITS.find(isRefusedAt)?.toString() : undefined;
}
