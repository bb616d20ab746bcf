/** Runs node selection for a service with the data of the manager's current round. */
import { chooseNode, type Preference } from '../placement/choose.ts';
import { placementCosts } from '../placement/costs.ts';
import type { ServiceStatus, Sid } from '../types.ts';
import { onlineNodes, type Round } from './round.ts';

/** Selects a service's node from those online, according to the rules and the scheduler. */
export function selectServiceNode(
  round: Round,
  sid: Sid,
  status: ServiceStatus,
  preference: Preference,
): string | undefined {
  const online = onlineNodes(round);
  const services = round.status.service_status;
  const view = {
    onlineNodes: online,
    services,
    rules: round.rules,
    costs: (of: Sid) => placementCosts(round.env, services, online, round.memory.scheduler, of),
  };
  const hasFailback = round.configs[sid]?.failback ?? true;
  return chooseNode(view, { sid, status, hasFailback, preference });
}
