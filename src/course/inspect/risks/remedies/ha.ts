/** Fixes for the HA services, the state of resources, and rules. */
import type { Guest } from '../../inventory.ts';
import { distinct } from '../finding.ts';
import { protect } from './failover.ts';
import {
  change,
  changeGuests,
  changeNodes,
  guestsOf,
  namesOf,
  nodesOf,
  onlineNodes,
  type Plan,
  realName,
  resourceId,
  run,
  runForGuests,
  sh,
} from './plan.ts';

function resume(plan: Plan, guests: readonly Guest[]): void {
  const waiting = guests.filter(({ haState }) => haState === 'freeze' || haState === 'queued');
  changeGuests(plan, waiting, ({ isStopped }) => ({ haState: isStopped ? 'stopped' : 'started' }));
}

export function armHa(plan: Plan): void {
  run(plan, undefined, 'ha-manager crm-command arm-ha');
  change(plan, { haFault: undefined });
  resume(plan, plan.fixed.inventory.guests);
}

export function startManagers(plan: Plan): void {
  for (const node of onlineNodes(plan)) run(plan, node, 'systemctl enable --now pve-ha-crm pve-ha-lrm');
  changeNodes(plan, onlineNodes(plan), ({ lrm }) => ({ lrm: lrm === 'stopped' ? 'active' : lrm }));
  change(plan, { haFault: undefined });
  resume(plan, plan.fixed.inventory.guests);
}

export function startLrm(plan: Plan): void {
  const nodes = distinct([...nodesOf(plan), ...guestsOf(plan).map(({ node }) => node)]);
  for (const node of nodes) run(plan, node, 'systemctl enable --now pve-ha-lrm');
  changeNodes(plan, nodes, ({ lrm }) => ({ lrm: lrm === 'stopped' ? 'active' : lrm }));
  resume(plan, guestsOf(plan));
}

export function endMaintenance(plan: Plan): void {
  for (const node of nodesOf(plan))
    run(plan, node, sh`ha-manager crm-command node-maintenance disable ${realName(plan, node)}`);
  changeNodes(plan, nodesOf(plan), () => ({ lrm: 'active' }));
}

export function clearError(plan: Plan): void {
  const guests = guestsOf(plan);
  for (const node of distinct(guests.map((guest) => guest.node)))
    run(plan, node, 'journalctl -u pve-ha-lrm -n 50 --no-pager');
  runForGuests(plan, guests, (guest, id) => [sh`ha-manager set ${resourceId(guest, id)} --state disabled`]);
  // The manager has to see the request before it accepts another state.
  run(plan, guests[0]?.node, 'sleep 30');
  runForGuests(plan, guests, (guest, id) => [sh`ha-manager set ${resourceId(guest, id)} --state started`]);
  changeGuests(plan, guests, () => ({ haState: 'started', isStopped: undefined }));
}

export function relaxRules(plan: Plan): void {
  const { guests, affinities } = plan.fixed.inventory;
  const names = namesOf(plan);
  const apart = affinities?.filter(({ id }) => names.includes(id)) ?? [];
  for (const { id } of apart)
    run(plan, undefined, sh`ha-manager rules set resource-affinity ${realName(plan, id)} --disable 1`);
  change(plan, { affinities: affinities?.filter((rule) => !apart.includes(rule)) });

  const confined = guests.filter(({ rule }) => rule?.isStrict && names.includes(rule.id ?? ''));
  const lines = confined.map(({ rule }) => {
    const id = realName(plan, rule?.id ?? '');
    return rule?.isGroup
      ? sh`ha-manager groupset ${id} --restricted 0`
      : sh`ha-manager rules set node-affinity ${id} --strict 0`;
  });
  run(plan, undefined, ...distinct(lines));
  changeGuests(plan, confined, ({ rule }) => ({ rule: rule && { ...rule, isStrict: undefined } }));
  protect(plan, guestsOf(plan));
}
