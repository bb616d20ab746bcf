/**
 * Answers the fill level widget's prediction question: how many metaslabs use best-fit allocation in a pool that is
 * 90 % full?
 */
import { type FillSettings, fillView } from '#course/models/fill-level/model.ts';
import type { FillRun } from '#course/models/fill-level/workload.ts';

const QUESTION_FILL_PERCENT = 90;

/**
 * Returns the answer once the reader has filled the pool to at least 90 %. The slider may jump past that level, so
 * the answer is computed for exactly 90 %.
 */
export function bestFitOutcome(settings: FillSettings, run: FillRun): 'none' | 'some' | 'most' | undefined {
  if (settings.level < QUESTION_FILL_PERCENT) return undefined;
  const { bySize, metaslabs } = fillView(run, { ...settings, level: QUESTION_FILL_PERCENT, deleted: 0 });
  if (bySize === 0) return 'none';
  return bySize < metaslabs.length / 2 ? 'some' : 'most';
}
