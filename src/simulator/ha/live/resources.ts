/** Reads and writes `/etc/pve/ha/resources.cfg`, which lists the HA resources and their requested states. */
import { clusterGuests } from '../../guests/config.ts';
import { memoize } from '../../kernel/memoize.ts';
import type { GuestFile } from '../../pmxcfs/guests.ts';
import { readSections, type Section } from '../../pmxcfs/section-config.ts';
import { isOn } from '../../settings/values.ts';
import type { RequestedState, ServiceConfig, ServiceConfigs, Sid } from '../types.ts';
import { RESOURCES, readText } from './files.ts';
import type { HaWorld } from './types.ts';

/** A resource as written in the file, without defaults. */
export interface Resource {
  readonly sid: Sid;
  readonly properties: Readonly<Record<string, string>>;
}

function resourceOf({ type, id, properties }: Section): Resource {
  return { sid: `${type}:${id}`, properties };
}

/** Parses the file. Sections other than `vm` and `ct` are ignored. */
export function readResources(text: string): Resource[] {
  return readSections(text)
    .filter(({ type }) => type === 'vm' || type === 'ct')
    .map(resourceOf);
}

const knownResources = memoize((text): readonly Resource[] => readResources(text));

/** The resources in this host's copy of the file, in file order. */
export function resourcesOf(world: HaWorld, host: string): readonly Resource[] {
  return knownResources(readText(world, host, RESOURCES) ?? '');
}

/** Formats the file, with sections in the given order and properties sorted by name. */
export function formatResources(resources: readonly Resource[]): string {
  return resources
    .map(({ sid, properties }) => {
      const lines = Object.entries(properties)
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([key, value]) => `\t${key} ${value}\n`);
      return `${sid.replace(':', ': ')}\n${lines.join('')}\n`;
    })
    .join('');
}

const STATES: Readonly<Record<string, RequestedState>> = {
  started: 'started',
  enabled: 'started',
  stopped: 'stopped',
  disabled: 'disabled',
  ignored: 'ignored',
};

/** Parses the `state` property. Defaults to `started`. */
export function requestedStateOf(word: string | undefined): RequestedState {
  return STATES[word ?? 'started'] ?? 'started';
}

function configOf({ properties }: Resource, node: string): ServiceConfig {
  const { state, group, failback, max_restart, max_relocate } = properties;
  return {
    node,
    state: requestedStateOf(state),
    failback: isOn(failback ?? '1'),
    max_restart: Number(max_restart ?? 1),
    max_relocate: Number(max_relocate ?? 1),
    ...(group === undefined ? {} : { group }),
  };
}

function configsOf(resources: readonly Resource[], guests: readonly GuestFile[]): ServiceConfigs {
  const nodes = new Map(
    guests.map(({ vmid, node, type }) => [`${type === 'qemu' ? 'vm' : 'ct'}:${vmid}`, node]),
  );
  return Object.fromEntries(
    resources.flatMap((resource) => {
      const node = nodes.get(resource.sid);
      return node === undefined ? [] : [[resource.sid, configOf(resource, node)]];
    }),
  );
}

/** Caches the last result of `serviceConfigs` for each guest list. */
const configCache = new WeakMap<
  readonly GuestFile[],
  { resources: readonly Resource[]; configs: ServiceConfigs }
>();

/**
 * The service configurations, with their nodes, as this host sees them. Resources without a guest are omitted. Do not
 * mutate the result.
 */
export function serviceConfigs(world: HaWorld, host: string): ServiceConfigs {
  const guests = clusterGuests(world, host);
  const resources = resourcesOf(world, host);
  const before = configCache.get(guests);
  if (before?.resources === resources) return before.configs;
  const configs = configsOf(resources, guests);
  configCache.set(guests, { resources, configs });
  return configs;
}

/** Returns the resources with the requested state of `sid` changed. */
export function withState(resources: readonly Resource[], sid: Sid, state: RequestedState): Resource[] {
  return resources.map((resource) =>
    resource.sid === sid ? { sid, properties: { ...resource.properties, state } } : resource,
  );
}
