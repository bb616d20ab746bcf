/** The commands that bring HA in the simulated copy into the state that the paste shows. */
import type { SetupEntry } from '#course/start/start.ts';
import type { Guest, Inventory } from '../inventory.ts';
import { uniqueName } from '../resolve/names.ts';

/** A setup line that waits for several rounds of the HA services. */
const SETTLE = '@ advance 1m';
const RULE_ID = /^[a-z][\w-]+$/i;

/** A guest in the simulated copy of the user's cluster. */
export interface CopiedGuest extends Guest {
  readonly isRunning: boolean;
}

export const toolOf = ({ type }: Guest) => (type === 'vm' ? 'qm' : 'pct');
const sidOf = ({ type, id }: Guest) => `${type}:${id}`;

/** Whether the workload can add the guest to HA and wait until HA has started it. */
export function isStartedByHa({ haFault }: Inventory, { isHa, isRunning }: CopiedGuest): boolean {
  return isHa === true && isRunning && haFault !== 'noMaster';
}

/** Adds the resources that the workload has not added. A locked guest fails to start, which leads to `error`. */
function resourceLines(inventory: Inventory, guest: CopiedGuest): string[] {
  const { id, node, isHa, haState, isRunning } = guest;
  const add = `${node}# ha-manager add ${sidOf(guest)}`;
  if (haState === 'ignored') return [`${add} --state ignored`];
  if (!isHa || isStartedByHa(inventory, guest)) return [];
  if (haState === 'error') {
    const config = `/etc/pve/${guest.type === 'vm' ? 'qemu-server' : 'lxc'}/${id}.conf`;
    return [`${node}# sed -i '1i lock: rollback' ${config}`, `${add} --max_restart 0 --max_relocate 0`];
  }
  const stopped = haState === 'disabled' ? 'disabled' : 'stopped';
  return [`${add} --state ${isRunning ? 'started' : stopped}`];
}

/**
 * Returns the nodes of the guest's rule with their priorities. A strict rule also gets the guest's current node, so
 * that the guest stays where the paste shows it.
 */
function allowedNodes({ rule, node }: Guest): Map<string, number> {
  const nodes = new Map(rule?.nodes.map(({ name, priority }) => [name, priority]));
  return rule?.isStrict && !nodes.has(node) ? nodes.set(node, 0) : nodes;
}

/**
 * Returns the setup lines that create the HA rules. They are allowed to fail, because `ha-manager` refuses rules that
 * HA would ignore.
 */
function ruleLines({ affinities = [] }: Inventory, managed: readonly Guest[], host: string): SetupEntry[] {
  const ruled = managed.filter(({ rule }) => rule);
  const pinned = ruled.filter((guest) => {
    const nodes = allowedNodes(guest);
    return nodes.get(guest.node) !== Math.max(...nodes.values());
  });
  const optionsOf = (guest: Guest) =>
    `--nodes ${[...allowedNodes(guest)].map((each) => each.join(':')).join()} --strict ${guest.rule?.isStrict ? 1 : 0}`;
  const keyOf = (guest: Guest) => `${guest.rule?.id} ${optionsOf(guest)}`;
  const taken = new Set<string>();
  const add = (type: string, id: string | undefined, guests: readonly Guest[], options: string) =>
    `ha-manager rules add ${type} ${uniqueName(id && RULE_ID.test(id) ? id : 'rule', taken)} --resources ${guests.map(sidOf).join()} ${options}`;
  const nodeRules = [...new Map(ruled.map((guest) => [keyOf(guest), guest]))].map(([key, guest]) =>
    add(
      'node-affinity',
      guest.rule?.id,
      ruled.filter((each) => keyOf(each) === key),
      optionsOf(guest),
    ),
  );
  const resourceRules = affinities.flatMap(({ id, isApart, guests }) => {
    const members = managed.filter((guest) => guests.includes(guest.id));
    const affinity = `--affinity ${isApart ? 'negative' : 'positive'}`;
    return members.length > 1 ? add('resource-affinity', id, members, affinity) : [];
  });
  return [
    ...pinned.map((guest) => `${host}# ha-manager set ${sidOf(guest)} --failback 0`),
    ...[...nodeRules, ...resourceRules].map((line) => ({ line: `${host}# ${line}`, exit: 'any' as const })),
  ];
}

/** Moves the HA master to the node shown in the paste, because a failover from the master's node takes longer. */
function masterLines({ nodes, master = nodes[0]?.name }: Inventory): string[] {
  const others = nodes.filter(({ name }) => name !== master);
  const each = (verb: string) => others.map(({ name }) => `${name}# systemctl ${verb} pve-ha-crm`);
  return [...each('stop'), '@ advance 30s', ...each('start')];
}

/**
 * Returns the online nodes whose LRM is stopped, either as pasted or as inferred from all their resources being
 * frozen.
 */
export function stoppedLrms({ nodes, guests, haFault }: Inventory): string[] {
  const isFrozen = (name: string) => {
    const own = guests.filter(({ node, isHa }) => node === name && isHa);
    return haFault === undefined && own.length > 0 && own.every(({ haState }) => haState === 'freeze');
  };
  return nodes
    .filter(({ name, lrm, isOffline }) => !isOffline && (lrm === 'stopped' || isFrozen(name)))
    .map(({ name }) => name);
}

function faultLines(inventory: Inventory, host: string): string[] {
  const { nodes, haFault } = inventory;
  return [
    ...nodes
      .filter(({ lrm }) => lrm === 'maintenance')
      .map(({ name }) => `${host}# ha-manager crm-command node-maintenance enable ${name}`),
    ...stoppedLrms(inventory).map((name) => `${name}# systemctl stop pve-ha-lrm`),
    ...(haFault === 'disarmed' ? [`${host}# ha-manager crm-command disarm-ha freeze`] : []),
  ];
}

export function haLines(inventory: Inventory, guests: readonly CopiedGuest[]): SetupEntry[] {
  const { nodes, haFault } = inventory;
  const host = nodes[0]?.name ?? '';
  const managed = guests.filter(({ isHa }) => isHa);
  const resources = guests.flatMap((guest) => resourceLines(inventory, guest));
  if (managed.length === 0) return resources;
  const rules = ruleLines(inventory, managed, host);
  const unlock = managed
    .filter(({ haState }) => haState === 'error')
    .map((guest) => `${guest.node}# ${toolOf(guest)} unlock ${guest.id}`);
  if (haFault === 'noMaster')
    return [
      ...nodes.map(({ name }) => `${name}# systemctl stop pve-ha-crm`),
      ...resources,
      ...unlock,
      ...rules,
    ];
  const settled = (lines: readonly string[]) => (lines.length > 0 ? [...lines, SETTLE] : []);
  return [
    ...settled(resources),
    ...unlock,
    ...rules,
    ...masterLines(inventory),
    ...settled(faultLines(inventory, host)),
  ];
}
