/** Fixes for the HA services, the state of resources, and rules. */
import type { Guest, Node } from '../../inventory.ts';
import { isRead } from '../../topics.ts';
import { distinct, indexCluster } from '../finding.ts';
import { canFailOver, resourceList, restrictToViableNodes } from './failover.ts';
import {
  addCommands,
  addResourceCommands,
  changeCluster,
  changeGuests,
  changeNodes,
  guestsOf,
  nameOrPlaceholder,
  namesOf,
  nodesOf,
  onlineNodes,
  onlyWhen,
  type Plan,
  sh,
} from './plan.ts';
import { isBefore, placementOf } from './release.ts';

function resume(plan: Plan, guests: readonly Guest[]): void {
  const waiting = guests.filter(({ haState }) => haState === 'freeze' || haState === 'queued');
  changeGuests(plan, waiting, ({ isStopped }) => ({ haState: isStopped ? 'stopped' : 'started' }));
}

function withStartedLrm({ lrm }: Node): Partial<Node> {
  return { lrm: lrm === 'stopped' ? 'active' : lrm, isStoppedInMaintenance: undefined };
}

export function armHa(plan: Plan): void {
  onlyWhen(plan, 'linksChecked', () => addCommands(plan, undefined, 'ha-manager crm-command arm-ha'));
  const haFault = plan.fixed.inventory.lacksMaster ? 'noMaster' : undefined;
  changeCluster(plan, { haFault, lacksMaster: undefined });
  resume(plan, plan.fixed.inventory.guests);
}

export function startManagers(plan: Plan): void {
  for (const node of onlineNodes(plan))
    addCommands(plan, node, 'systemctl enable --now pve-ha-crm pve-ha-lrm');
  changeNodes(plan, onlineNodes(plan), (node) => ({
    ...withStartedLrm(node),
    stoppedUnits: node.stoppedUnits && [],
  }));
  const haFault = plan.fixed.inventory.haFault === 'disarmed' ? 'disarmed' : undefined;
  changeCluster(plan, { haFault, lacksMaster: undefined });
  resume(plan, plan.fixed.inventory.guests);
}

export function startLrm(plan: Plan): void {
  const nodes = distinct([...nodesOf(plan), ...guestsOf(plan).map(({ node }) => node)]);
  for (const node of nodes) addCommands(plan, node, 'systemctl enable --now pve-ha-lrm');
  changeNodes(plan, nodes, withStartedLrm);
  resume(plan, guestsOf(plan));
}

export function endMaintenance(plan: Plan): void {
  for (const node of plan.fixed.inventory.nodes.filter(({ name }) => nodesOf(plan).includes(name))) {
    const line = sh`ha-manager crm-command node-maintenance disable ${nameOrPlaceholder(plan, node.name)}`;
    if (isBefore(node, 7, 4)) plan.notes.push({ code: 'maintenanceByBoot', name: node.name });
    else addCommands(plan, node.name, line);
  }
  changeNodes(plan, nodesOf(plan), ({ isStoppedInMaintenance }) => ({
    lrm: isStoppedInMaintenance ? 'stopped' : 'active',
    isStoppedInMaintenance: undefined,
  }));
}

export function clearError(plan: Plan): void {
  const guests = guestsOf(plan);
  for (const node of distinct(guests.map((guest) => guest.node)))
    addCommands(plan, node, 'journalctl -u pve-ha-lrm -n 50 --no-pager');
  onlyWhen(plan, 'mayStop', () =>
    addResourceCommands(plan, guests, (resource) => [sh`ha-manager set ${resource} --state disabled`]),
  );
  onlyWhen(plan, 'disabled', () =>
    addResourceCommands(plan, guests, (resource) => [sh`ha-manager set ${resource} --state started`]),
  );
  changeGuests(plan, guests, () => ({ haState: 'started', isStopped: undefined }));
}

function withNonStrictRule(guest: Guest): Guest {
  return { ...guest, rule: guest.rule && { ...guest.rule, isStrict: undefined } };
}

/**
 * Disables the resource affinity rules that block a failover, and makes blocking node rules non-strict. A rule stays
 * strict if it keeps any of its guests off a node where that guest would not start.
 */
export function relaxRules(plan: Plan): void {
  const lookup = indexCluster(plan.fixed);
  const { guests, affinities } = lookup.inventory;
  const names = namesOf(plan);
  const placement = placementOf(lookup.inventory);
  // pve-ha-manager 5.1.2 and 5.1.3 refuse `rules set` without `--resources`. It replaces the list, so all must be known.
  if (placement === 'upgrading' || (placement === 'rules' && !isRead(lookup.inventory, 'haResources'))) {
    plan.notes.push({ code: placement === 'upgrading' ? 'upgrading' : 'ruleUnread' });
    return;
  }
  const leftOut = new Set<number>();
  for (const guest of guestsOf(plan))
    if (!canFailOver(lookup, withNonStrictRule(guest))) leftOut.add(guest.id);
  const helpsGuest = (rule: string) =>
    plan.findings.some(({ name, guest }) => name === rule && guest !== undefined && !leftOut.has(guest));
  const apart = affinities?.filter(({ id }) => helpsGuest(id)) ?? [];
  const strict = guests.filter(({ rule }) => rule?.isStrict && names.includes(rule.id ?? ''));
  const kept = new Set(
    strict.filter((guest) => !canFailOver(lookup, withNonStrictRule(guest))).map(({ rule }) => rule?.id),
  );
  const confined = strict.filter(({ rule }) => !kept.has(rule?.id));
  for (const { id, rule } of strict) if (kept.has(rule?.id)) leftOut.add(id);
  for (const guest of leftOut) plan.notes.push({ code: 'leftOut', guest });
  const lines = [
    ...apart.map((rule) => {
      const resources = resourceList(guests.filter(({ id }) => rule.guests.includes(id)));
      return sh`ha-manager rules set resource-affinity ${nameOrPlaceholder(plan, rule.id)} --resources ${resources} --disable 1`;
    }),
    ...distinct(confined.map(({ rule }) => rule?.id)).map((name) => {
      const id = nameOrPlaceholder(plan, name);
      const resources = resourceList(confined.filter(({ rule }) => rule?.id === name));
      return placement === 'groups'
        ? sh`ha-manager groupset ${id} --restricted 0`
        : sh`ha-manager rules set node-affinity ${id} --resources ${resources} --strict 0`;
    }),
  ];
  addCommands(plan, undefined, ...lines);
  changeCluster(plan, { affinities: affinities?.filter((rule) => !apart.includes(rule)) });
  changeGuests(plan, confined, withNonStrictRule);
  const freed = new Set([...confined, ...guestsOf(plan)].map(({ id }) => id));
  restrictToViableNodes(
    plan,
    plan.fixed.inventory.guests.filter(({ id }) => freed.has(id) && !leftOut.has(id)),
  );
}
