/** Asks "Plan any layout" as the pool tool does. */
import { runSync } from '#course/base/task.ts';
import type { Change, Plan } from '#course/models/expand-pool/change.ts';
import { planLayout, type TargetProblem } from '#course/models/expand-pool/plan.ts';
import { gameOfRequest, type PlanRequest } from '#course/models/expand-pool/plan-request.ts';

export type Planned = Change & Plan;

export function planOf(request: PlanRequest): Planned | TargetProblem {
  const change = runSync(planLayout(gameOfRequest(request), request.wanted));
  return 'rule' in change ? change : { ...change, ...change.plan };
}

export function viewOf(request: PlanRequest): Planned {
  const view = planOf(request);
  if ('rule' in view) throw new Error(`The planner refuses the request: ${view.rule}`);
  return view;
}
