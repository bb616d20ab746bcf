/** Acts on a running test cluster, and reads the events and journal lines that follow. */
import { expect } from 'vitest';
import type { World } from '#simulator/cluster.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import type { EventType, SimEvent } from '#simulator/kernel/types.ts';
import { placeFile } from '#simulator/os/files/local-space.ts';
import { linesFor } from '#simulator/os/log-line.ts';
import { startUnit, stopUnit } from '#simulator/os/units.ts';
import { formatCorosyncConfig } from '#simulator/quorum/config.ts';
import { CONFIG_PATH } from '#simulator/quorum/config-check.ts';
import { quorumLog } from '#simulator/quorum/log.ts';
import type { CorosyncConfig, DeviceConfig } from '#simulator/quorum/types.ts';
import { qnetdView } from '#simulator/quorum/views.ts';
import { createWorld } from '#simulator/scenario.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';
import { createWorldDriver, type WorldDriver } from '#tools/conformance/world-driver.ts';
import { type ClusterOptions, clusterConfig, clusterSpec, inject, startCluster, wait } from './cluster.ts';

export type Action = Fault | Parameters<WorldDriver['act']>[0];

export function writeFile(world: World, host: string, path: string, content: string): void {
  const files = world.os[host]?.files ?? {};
  const template = files['/etc/hosts'];
  if (!template) throw new Error(`${host} has no files`);
  placeFile(files, path, { ...template, content });
}

export function writeConfig({ world }: WorldDriver, hosts: string[], config: CorosyncConfig): void {
  for (const host of hosts) writeFile(world, host, CONFIG_PATH, formatCorosyncConfig(config));
}

export function twoLinkConfig(nodes: number, options: ClusterOptions = {}): CorosyncConfig {
  const config = clusterConfig(nodes, options);
  const linked = config.nodes.map((node) => ({
    ...node,
    addresses: { ...node.addresses, 1: `10.0.1.${node.nodeId}` },
  }));
  return { ...config, linkNumbers: [0, 1], nodes: linked };
}

/** A running cluster with a second link, on `eno2` in the network `second`. */
export function startTwoLinks(nodes: number, options: ClusterOptions = {}): WorldDriver {
  const spec = clusterSpec(nodes, options);
  const networks = [...spec.networks, { name: 'second', label: 'Second', prefixLength: 24, nic: 'eno2' }];
  const hosts = spec.hosts.map((host, at) => ({
    ...host,
    addresses: { ...host.addresses, second: `10.0.1.${at + 1}` },
  }));
  return createWorldDriver(
    createWorld({ ...spec, networks, hosts, cluster: twoLinkConfig(nodes, options) }, 1),
  );
}

export const unplug = (host: string, nic = 'eno1'): Fault => ({ kind: 'unplug', host, nic });
export const plug = (host: string, nic = 'eno1'): Fault => ({ kind: 'plug', host, nic });

/** Runs the action, lets `ms` pass, and returns queries on what happened meanwhile. They default to the host n1. */
export function observe(actor: WorldDriver, action: Action, ms = 20_000) {
  const { world } = actor;
  const fromMs = world.kernel.nowMs;
  const seen = world.events.at(-1)?.seq ?? 0;
  if (typeof action === 'function') actor.act(action);
  else inject(actor, action);
  wait(actor, ms);
  const all = world.events.filter(({ seq }) => seq > seen);
  const events = <K extends EventType>(type: K, host = 'n1'): SimEvent<K>[] =>
    all.flatMap((event) => (event.host === host && isEventOfType(event, type) ? [event] : []));
  return {
    all,
    events,
    data: <K extends EventType>(type: K, host = 'n1') => events(type, host).map(({ data }) => data),
    /** The milliseconds from the action to each event of this type. */
    times: (type: EventType, host = 'n1') => events(type, host).map(({ atMs }) => atMs - fromMs),
    journal: (host = 'n1') =>
      all
        .flatMap((event) => (event.host === host ? linesFor(quorumLog, event, world) : []))
        .map(({ text }) => text.trim()),
  };
}

/** The members of each ring that a host has formed, such as `123`. */
export const ringsOf = (seen: ReturnType<typeof observe>, host = 'n1') =>
  seen.data('quorum.membership', host).map(({ ring }) => ring.members.join(''));

/** Matches a number from `least` to `most`. */
export function between(least: number, most: number) {
  return expect.toSatisfy((value: number) => value >= least && value <= most, `${least} to ${most}`);
}

export function stop(host: string, unit = 'corosync'): Action {
  return (ctx) => stopUnit(ctx, host, unit);
}

export function start(host: string, unit = 'corosync'): Action {
  return (ctx) => startUnit(ctx, host, unit);
}

export const cut = (from: string, to: string): Action => ({ kind: 'cut-path', from, to, network: 'net' });
export const split = (...groups: string[][]): Action => ({ kind: 'partition', groups });

/** A running pair of nodes with an ffsplit QDevice. */
export function pair(settings: Partial<DeviceConfig> = {}): WorldDriver {
  const device: DeviceConfig = { host: '10.0.0.99', algorithm: 'ffsplit', tls: 'on', votes: 1, ...settings };
  return startCluster(2, { device: 'ffsplit', config: { device } });
}

export const clientsOf = ({ world }: WorldDriver) =>
  qnetdView(world, 'w')?.clusters.flatMap(({ clients }) => clients);
export const ballotsOf = (actor: WorldDriver) =>
  clientsOf(actor)?.map(({ nodeId, vote }) => `${nodeId} ${vote}`);
