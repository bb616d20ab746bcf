/** The steps of a fix that depend on the Proxmox VE release. */
import type { Inventory, Node } from '../../inventory.ts';
import { distinct } from '../finding.ts';
import { addCommands, addOnEveryNode, onlyWhen, type Plan } from './plan.ts';

/** Whether the node runs a release before this one. Undefined if the pasted output does not tell. */
export function isBefore({ version, minorVersion }: Node, major: number, minor = 0): boolean | undefined {
  if (version === undefined) return undefined;
  if (version !== major || minor === 0) return version < major;
  return minorVersion === undefined ? undefined : minorVersion < minor;
}

/** Whether `disarm-ha` is known to work: every node has to understand it, and a master has to carry it out. */
export function hasDisarmCommand({ nodes, haFault }: Inventory): boolean {
  return haFault !== 'noMaster' && nodes.every((node) => isBefore(node, 9, 2) === false);
}

/**
 * How HA guests are tied to nodes. `upgrading`: groups have yet to become rules, and Proxmox VE 9 refuses to write one
 * or the other (`PVE::API2::HA::Rules` and `Groups`).
 */
export function placementOf({
  nodes,
  guests,
  affinities,
}: Inventory): 'groups' | 'rules' | 'upgrading' | 'unknown' {
  const usesGroups = distinct([
    ...nodes.map((node) => isBefore(node, 9)),
    ...guests.map(({ rule }) => rule && rule.isGroup === true),
    affinities?.length ? false : undefined,
  ]);
  if (usesGroups.length === 0) return 'unknown';
  if (usesGroups.length > 1) return 'upgrading';
  return usesGroups[0] ? 'groups' : 'rules';
}

/**
 * Surrounds the commands that `write` adds with those that disarm and arm HA. Stopping the services works on every
 * release. HA that is disarmed already stays so, because other work may be going on.
 */
export function whileDisarmed(plan: Plan, write: () => void): void {
  const { inventory } = plan.fixed;
  if (inventory.haFault === 'disarmed') {
    onlyWhen(plan, 'allVotes', () => onlyWhen(plan, 'disarmed', write));
  } else if (hasDisarmCommand(inventory)) {
    onlyWhen(plan, 'allVotes', () => addCommands(plan, undefined, 'ha-manager crm-command disarm-ha freeze'));
    onlyWhen(plan, 'disarmed', write);
    onlyWhen(plan, 'linksChecked', () => addCommands(plan, undefined, 'ha-manager crm-command arm-ha'));
  } else {
    onlyWhen(plan, 'allVotes', () => addOnEveryNode(plan, 'systemctl stop pve-ha-lrm'));
    onlyWhen(plan, 'lrmsStopped', () => addOnEveryNode(plan, 'systemctl stop pve-ha-crm'));
    write();
    onlyWhen(plan, 'linksChecked', () => addOnEveryNode(plan, 'systemctl start pve-ha-crm pve-ha-lrm'));
  }
}
