import type { World } from '#simulator/cluster.ts';
import { haOptions } from '#simulator/ha/live/datacenter.ts';
import { managerStatusOrEmpty } from '#simulator/ha/live/files.ts';
import { requestedStateOf, resourcesOf } from '#simulator/ha/live/resources.ts';
import { haStatus, type StatusEntry } from '#simulator/ha/live/status.ts';
import { asctimeText, timezoneOf, toWallTime } from '#simulator/os/wall-clock.ts';
import { hasQuorum } from '#simulator/pmxcfs/cluster-status.ts';

/** A row of `/cluster/ha/status/current`, equivalent to one line of `ha-manager status`. Flags are 0 or 1. */
export type HaStatusRow = {
  /** The row's id, e.g. `quorum`, `master`, `fencing`, `lrm:PMX1` or `service:vm:100`. */
  readonly id: string;
  readonly type: StatusEntry['type'];
  readonly node?: string;
  /** The status text, as `ha-manager status` prints it after the type. */
  readonly status: string;
  readonly quorate?: number;
  /** When the master or LRM last wrote its status, in seconds since 1970. */
  readonly timestamp?: number;
  readonly 'armed-state'?: string;
  readonly sid?: string;
  /** A service's displayed state. */
  readonly state?: string;
  /** A service's internal state in the CRM. */
  readonly crm_state?: string;
  readonly request_state?: string;
  readonly max_restart?: number;
  readonly max_relocate?: number;
  readonly failback?: number;
  readonly comment?: string;
};

function textOf(world: World, host: string, entry: StatusEntry): string {
  const { id, state, timestamp, node, extra = '' } = entry;
  if (id === undefined) return state;
  if (node !== undefined) return `${id} (${node}, ${state})`;
  if (timestamp === undefined) return `${id} (${state})`;
  const written = asctimeText(toWallTime(timestamp * 1000, timezoneOf(world, host)));
  return `${id} (${state}, ${written})${extra}`;
}

function serviceRow(world: World, host: string, { id: sid = '', state, node }: StatusEntry) {
  const properties = resourcesOf(world, host).find((resource) => resource.sid === sid)?.properties;
  const about = { id: `service:${sid}`, sid, node, state };
  const crm_state = managerStatusOrEmpty(world, host).service_status[sid]?.state;
  if (properties === undefined) return { ...about, crm_state };
  const { max_restart = '1', max_relocate = '1', failback = '1', comment } = properties;
  const limits = { max_restart: Number(max_restart), max_relocate: Number(max_relocate) };
  const request_state = requestedStateOf(properties.state);
  return { ...about, crm_state, request_state, ...limits, failback: Number(failback), comment };
}

function rowOf(world: World, host: string, entry: StatusEntry): HaStatusRow {
  const { type, id, timestamp } = entry;
  const common = { type, status: textOf(world, host, entry) };
  switch (type) {
    case 'quorum':
      return { ...common, id: type, node: host, quorate: Number(hasQuorum(world, host)) };
    case 'master':
      return { ...common, id: type, node: id, timestamp };
    case 'fencing': {
      const node = managerStatusOrEmpty(world, host).master_node ?? host;
      return { ...common, id: type, node, 'armed-state': /^\w+/.exec(entry.state)?.[0] };
    }
    case 'lrm':
      return { ...common, id: `lrm:${id}`, node: id, timestamp };
    case 'service':
      return { ...common, ...serviceRow(world, host, entry) };
  }
}

/** The state of HA as this host knows it, in the order of `ha-manager status`. */
export function haStatusRows(world: World, host: string): HaStatusRow[] {
  const { scheduler } = haOptions(world, host);
  return haStatus(world, host, world.kernel.nowMs, scheduler).map((entry) => rowOf(world, host, entry));
}

/** A row of `/cluster/ha/resources`: an HA resource with its configured properties and requested state. */
export type HaResourceRow = { readonly sid: string; readonly type: string; readonly state: string } & {
  readonly [property: string]: string | number;
};

/** Lists the HA resources, sorted by id. */
export function haResourceRows(world: World, host: string): HaResourceRow[] {
  return resourcesOf(world, host)
    .map(({ sid, properties }) => {
      const type = sid.slice(0, sid.indexOf(':'));
      return { ...properties, sid, type, state: requestedStateOf(properties.state) };
    })
    .sort((a, b) => (a.sid < b.sid ? -1 : 1));
}
