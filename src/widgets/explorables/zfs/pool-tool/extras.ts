/** The parts of the pool tool that load when they are first needed: the forms, the planner and the folded details. */
import { replayGame } from '../../../../course/models/expansion/game.ts';
import { setupOf } from '../../../../course/models/expansion/own-pool.ts';
import { toRows, type VdevRow } from '../../../../course/models/pool-design/rows.ts';
import { planLayout } from '../../../../course/models/pool-planner/model.ts';
import { suggestTarget } from '../../../../course/models/pool-planner/target.ts';
import { Details, RealPool } from './Details.tsx';
import { PlanAnswer } from './PlanAnswer.tsx';
import { PoolForm, TargetForm } from './PoolForm.tsx';
import { planFeedback } from './plan-text.ts';
import type { Settings } from './settings.ts';

function targetOf(settings: Settings): readonly VdevRow[] {
  const { pool, conditions } = replayGame(settings);
  return settings.wanted ?? suggestTarget(toRows(setupOf(pool, conditions.usedBytes)));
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
