/** Bundles the lazily loaded parts of "Expand a ZFS pool": the forms, the layout planner and the collapsed details. */
import { replayGame } from '#course/models/expand-pool/game.ts';
import { expansionOptionOf } from '#course/models/expand-pool/options.ts';
import { setupOf } from '#course/models/expand-pool/own-pool.ts';
import { planLayout } from '#course/models/expand-pool/plan.ts';
import { toRows, type VdevRow } from '#course/models/pool-setup/rows.ts';
import { Details, RealPool } from './Details.tsx';
import { PlanAnswer } from './PlanAnswer.tsx';
import { PoolForm, TargetForm } from './PoolForm.tsx';
import { planFeedback } from './plan-text.ts';
import type { Settings } from './settings.ts';

/** The planner's target layout. It defaults to the result of an expansion option, preferably one without new disks. */
function targetOf(settings: Settings): readonly VdevRow[] {
  if (settings.wanted) return settings.wanted;
  const options = (['protect', 'add', 'widen'] as const).flatMap(
    (kind) => expansionOptionOf(settings, kind) ?? [],
  );
  const option = options.find(({ bought }) => bought.length === 0) ?? options[0];
  const { pool, conditions } = replayGame(option?.next ?? settings);
  return toRows(setupOf(pool, conditions.usedBytes)).vdevs;
}

export const EXTRAS = {
  Details,
  RealPool,
  PoolForm,
  TargetForm,
  PlanAnswer,
  planFeedback,
  planLayout,
  targetOf,
};
export type Extras = typeof EXTRAS;
