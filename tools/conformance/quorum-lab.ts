/**
 * Simulates the real corosync test cluster on which a recording was made, and applies the recorded actions to it.
 * "Lab" here means that test cluster, not a course lab. An "event" is a numbered group of steps: a change, such as a
 * cut link, and the observations after it.
 */

import { nodesOf, withoutNode } from '#shell/programs/pvecm/cluster-config.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import { injectFault } from '#simulator/os/faults.ts';
import { placeFile } from '#simulator/os/files/local-space.ts';
import { failUnit, startUnit, stopUnit } from '#simulator/os/units.ts';
import { CONFIG_PATH } from '#simulator/quorum/config-check.ts';
import { killNode, reloadConfig, setExpectedVotes } from '#simulator/quorum/operations.ts';
import { parseLinkKey } from '#simulator/quorum/paths.ts';
import { quorumView } from '#simulator/quorum/views.ts';
import { type ClusterSpec, createWorld } from '#simulator/scenario.ts';
import { recordedClusterSpec } from './quorum-lab-spec.ts';
import { type MissedLink, missedLinks } from './quorum-missed-links.ts';
import type { ObservedNode, QuorumRecording, QuorumStep } from './recording.ts';
import { createWorldDriver, type WorldDriver } from './world-driver.ts';

export interface QuorumLab {
  readonly actor: WorldDriver;
  readonly recording: QuorumRecording;
  /**
   * The links that were restored during the current event, but that knet (corosync's transport) failed to use again
   * in the recording.
   */
  overlooked: readonly MissedLink[];
  event: number;
  /** Nodes that were removed from the cluster, which the recording no longer observes. */
  removed?: readonly string[];
}

/** Builds the hosts of a recording, booted but with no corosync service started. */
export function createQuorumLab(recording: QuorumRecording, seed: number): QuorumLab {
  const spec: ClusterSpec = recordedClusterSpec(recording);
  return { actor: createWorldDriver(createWorld(spec, seed)), recording, overlooked: [], event: 0 };
}

const UNIT_ACTIONS: Readonly<Record<string, readonly ['start' | 'stop' | 'kill', readonly string[]]>> = {
  start: ['start', ['corosync']],
  stop: ['stop', ['corosync']],
  kill: ['kill', ['corosync', 'corosync-qdevice']],
  'start-qdevice': ['start', ['corosync-qdevice']],
  'stop-qdevice': ['stop', ['corosync-qdevice']],
  'start-qnetd': ['start', ['corosync-qnetd']],
  'stop-qnetd': ['stop', ['corosync-qnetd']],
  'kill-qnetd': ['kill', ['corosync-qnetd']],
  'start-pmxcfs': ['start', ['pve-cluster']],
  'stop-pmxcfs': ['stop', ['pve-cluster']],
};

function executeUnitAction(lab: QuorumLab, step: QuorumStep): void {
  const [verb, units] = UNIT_ACTIONS[step.action ?? ''] ?? ['stop', []];
  lab.actor.act((ctx) => {
    for (const unit of units) {
      if (verb === 'start') startUnit(ctx, step.node, unit);
      if (verb === 'stop') stopUnit(ctx, step.node, unit);
      // The recorded lab had no systemd, so a killed daemon was not restarted.
      if (verb === 'kill') failUnit(ctx, step.node, unit, 'signal', 9, 'stays-down');
    }
  });
}

function inject(lab: QuorumLab, faults: readonly Fault[]): void {
  lab.actor.act((ctx) => {
    for (const fault of faults) injectFault(ctx, fault);
  });
}

/**
 * Returns the faults that split the hosts into `groups`. They affect only link 0, the only network that the
 * recordings partition.
 */
function partitionFaults(lab: QuorumLab, groups: readonly (readonly string[])[]): Fault[] {
  const { hosts } = lab.actor.world.hardware;
  const named = [...new Set(groups.flat())];
  const areSeparated = (a: string, b: string) =>
    !groups.some((group) => group.includes(a) && group.includes(b));
  return named.flatMap((from) =>
    named
      .filter((to) => from !== to && areSeparated(from, to) && hosts[from] && hosts[to])
      .map((to): Fault => ({ kind: 'cut-path', from, to, network: 'link0' })),
  );
}

function healFaults(lab: QuorumLab): Fault[] {
  const plugs = Object.values(lab.actor.world.hardware.hosts).flatMap((host) =>
    host.nics.map((nic): Fault => ({ kind: 'plug', host: host.name, nic: nic.name })),
  );
  return [{ kind: 'heal' }, ...plugs];
}

/** Writes a new corosync.conf to one host, to all, or, after a node's removal, to the remaining nodes. */
function writeConfig(lab: QuorumLab, step: QuorumStep): void {
  const isForRemainingNodes = step.detail?.includes('remaining') ?? false;
  const isInConfig = (name: string) => step.stdout.includes(`name: ${name}\n`);
  if (isForRemainingNodes)
    lab.removed = lab.recording.nodes.filter((name) => name !== 'qnetd' && !isInConfig(name));
  lab.actor.act((ctx) => {
    for (const [name, host] of Object.entries(ctx.world.os)) {
      const isTarget = step.node === name || (step.node === 'cluster' && host.pveVersion !== undefined);
      if (!isTarget || (isForRemainingNodes && !isInConfig(name))) continue;
      const before = host.files[CONFIG_PATH];
      const fileDefaults = { kind: 'file', mode: 0o644, owner: 'root', group: 'root' } as const;
      const file = { ...fileDefaults, ...before, content: step.stdout, modifiedAtMs: ctx.nowMs };
      placeFile(host.files, CONFIG_PATH, file);
    }
  });
}

/**
 * Writes the corosync.conf without the removed node during a "delnode sequence". The recording has no step for that
 * write, which happened between the kill and the reload.
 */
function writeUnrecordedConfig(lab: QuorumLab, step: QuorumStep): void {
  const { title, steps, config } = lab.recording;
  const killed = /^Killing node (\d+)/.exec(step.stdout)?.[1];
  if (!killed || !title.includes('delnode sequence') || steps.some(({ action }) => action === 'config'))
    return;
  const text = config['corosync.conf'];
  const name = nodesOf(text).find(({ nodeId }) => nodeId === Number(killed))?.name ?? '';
  writeConfig(lab, { ...step, node: 'cluster', detail: 'remaining', stdout: withoutNode(text, name) });
}

/** Applies the commands that change the cluster. All others are read-only and are ignored here. */
function executeCommand(lab: QuorumLab, { node, cmd = '' }: QuorumStep): void {
  const expected = /^corosync-quorumtool -e (\d+)$/.exec(cmd)?.[1];
  const killed = /^corosync-cfgtool -k (\d+)$/.exec(cmd)?.[1];
  lab.actor.act((ctx) => {
    if (expected !== undefined && Number(expected) > 0) setExpectedVotes(ctx, node, Number(expected));
    if (killed !== undefined) killNode(ctx, node, Number(killed));
    if (cmd === 'corosync-cfgtool -R') reloadConfig(ctx, node);
  });
}

/**
 * How often to try marking the links in `overlooked` in the simulator. A link can only be marked while it is down, so
 * it must be caught before it comes up.
 */
const LINK_POLL_MS = 100;

function markMissedLinks(lab: QuorumLab): void {
  for (const { from, to } of lab.overlooked) {
    const links = lab.actor.world.quorum.corosync[from]?.links ?? {};
    for (const [key, link] of Object.entries(links)) {
      if (parseLinkKey(key).peerNodeId === to && !link.isUp) link.isOverlooked = true;
    }
  }
}

function runUntil(lab: QuorumLab, atMs: number): void {
  const { kernel } = lab.actor.world;
  while (lab.overlooked.length > 0 && kernel.nowMs + LINK_POLL_MS < atMs) {
    lab.actor.runUntil(kernel.nowMs + LINK_POLL_MS);
    markMissedLinks(lab);
  }
  lab.actor.runUntil(atMs);
}

/** Advances time to a recorded step and executes it. */
export function executeStep(lab: QuorumLab, step: QuorumStep): void {
  if (step.event > lab.event) lab.overlooked = missedLinks(lab.recording, step.event);
  lab.event = Math.max(lab.event, step.event);
  runUntil(lab, Math.round(step.t * 1000));
  writeUnrecordedConfig(lab, step);
  const nic = `link${step.link ?? 0}`;
  if (step.cmd !== undefined) executeCommand(lab, step);
  else if (step.action === 'cut-link') inject(lab, [{ kind: 'unplug', host: step.node, nic }]);
  else if (step.action === 'restore-link') inject(lab, [{ kind: 'plug', host: step.node, nic }]);
  else if (step.action === 'partition') inject(lab, partitionFaults(lab, step.groups ?? []));
  else if (step.action === 'heal') inject(lab, healFaults(lab));
  else if (step.action === 'config') writeConfig(lab, step);
  else if (step.action !== undefined && step.action in UNIT_ACTIONS) executeUnitAction(lab, step);
}

/**
 * Returns the quorum status of every node that runs corosync, in the recording's format. Ring ids are omitted,
 * because they vary.
 */
export function observeQuorum(lab: QuorumLab): Record<string, Partial<ObservedNode>> {
  const nodes = lab.recording.nodes.filter((node) => !lab.removed?.includes(node));
  const seen = nodes.flatMap((node) => {
    const view = quorumView(lab.actor.world, node);
    if (!view) return [];
    const { device } = view;
    const column = (member: (typeof view.members)[number]) =>
      member.device === undefined
        ? null
        : [member.device.isAlive ? 'A' : 'NA', member.device.hasVote ? 'V' : 'NV', 'NMW'].join();
    const members = view.members.map((member) => ({
      nodeid: member.nodeId,
      votes: member.votes,
      qdevice: column(member),
      name: member.name,
      local: member.isLocal,
    }));
    const row = device && {
      nodeid: 0,
      votes: device.votes,
      qdevice: null,
      name: device.votes > 0 ? 'Qdevice' : `Qdevice (votes ${device.configuredVotes})`,
      local: false,
    };
    const observed = {
      exit: view.isQuorate ? 0 : 2,
      quorate: view.isQuorate ? 'Yes' : 'No',
      expected_votes: view.expectedVotes,
      highest_expected: view.highestExpected,
      total_votes: view.totalVotes,
      nodes: view.members.length,
      quorum: view.quorum,
      activity_blocked: view.isBlocked,
      flags: [...view.flags],
      members: row ? [...members, row] : members,
    };
    return [[node, observed] as const];
  });
  return Object.fromEntries(seen);
}
