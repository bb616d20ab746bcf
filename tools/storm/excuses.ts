/**
 * Exemptions ("excuses") for the randomised fault tests: situations in which a real cluster violates an invariant
 * too. Each covers one node or guest and expires. A `Breach` is a violation, and its `law` names the invariant:
 * `once` (no duplicate guest, master or lock holder) or `data` (no replicated write is lost).
 */
import type { ShellWorld } from '#shell/types.ts';
import { findGuest } from '#simulator/guests/config.ts';
import { processGroupOf } from '#simulator/pmxcfs/cluster-status.ts';
import { quorumView } from '#simulator/quorum/views.ts';
import type { Breach } from './invariants.ts';

export interface Excuse {
  readonly name: string;
  /** The node to which the exemption applies. */
  readonly node: string;
  readonly covers: (breach: Breach) => boolean;
  /** Whether the cause has gone. `Judge` then ends the excuse after a grace period. */
  readonly isResolved: (world: ShellWorld) => boolean;
}

/**
 * A hook that is called before a command that may bypass a safeguard, such as `pvecm expected 1`. The function that
 * it returns gives the excuse once the command has taken effect.
 */
export type Override = (world: ShellWorld, node: string) => () => Excuse | undefined;

/** Excuses a node whose `/etc/pve` has diverged from that of `others`, until it rejoins them. */
function divergenceExcuse(name: string, node: string, others: readonly string[]): Excuse {
  return {
    name,
    node,
    covers: ({ law, nodes = [] }) => (law === 'once' || law === 'data') && nodes.includes(node),
    isResolved: (world) => others.every((other) => processGroupOf(world, node).includes(other)),
  };
}

/**
 * Excuses a node that has just written to an outdated `/etc/pve`: it missed changes and is quorate without the nodes
 * that have them, which a QDevice allows. pmxcfs does not check whose files are newer (dcdb.c). When the nodes
 * rejoin, one side's changes are lost.
 */
export function staleFilesExcuse(world: ShellWorld, node: string): Excuse | undefined {
  const { hosts } = world.pmxcfs;
  const version = (host: string) => hosts[host]?.database.version ?? 0;
  const newer = Object.keys(hosts).filter(
    (other) => version(other) > version(node) && hosts[node]?.process?.members.includes(other) !== true,
  );
  return newer.length > 0 ? divergenceExcuse('old /etc/pve', node, newer) : undefined;
}

/** The override for `pvecm expected 1`. It excuses the node if the command really lowers the expected votes. */
export const expectedVotesOverride: Override = (world, node) => {
  const before = quorumView(world, node)?.expectedVotes ?? 0;
  return () =>
    (quorumView(world, node)?.expectedVotes ?? before) < before
      ? divergenceExcuse('expected votes', node, Object.keys(world.pmxcfs.hosts))
      : undefined;
};

/** Nodes on which a guest runs although its configuration belongs to another node. */
export function strayNodes(world: ShellWorld, vmid: string): readonly string[] {
  return Object.keys(world.guests.running).filter(
    (node) => world.guests.running[node]?.[vmid] !== undefined && findGuest(world, node, vmid)?.node !== node,
  );
}

/**
 * Creates the override for moving a guest's configuration by hand. It excuses a second instance of the guest while
 * the first still runs on the former node.
 */
export function moveConfigOverride(vmid: string): Override {
  return (world, node) => {
    const before = findGuest(world, node, vmid)?.node ?? node;
    const excuse: Excuse = {
      name: 'move config',
      node: before,
      covers: (breach) =>
        breach.vmid === vmid && breach.nodes?.includes(before) === true && breach.law === 'once',
      isResolved: ({ guests }) => guests.running[before]?.[vmid] === undefined,
    };
    return () => (before !== node && findGuest(world, node, vmid)?.node === node ? excuse : undefined);
  };
}
