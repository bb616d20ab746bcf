/** Converts the HA groups of Proxmox VE 7 and 8 to node affinity rules (pve-ha-manager, ha-manager.md, section 8.4). */
import type { ServiceConfig, ServiceConfigs } from '../types.ts';
import { sortedKeys } from '../types.ts';
import type { Group, NodeAffinityRule } from './types.ts';

function members(group: Group, configs: ServiceConfigs): string[] {
  return sortedKeys(configs).filter((sid) => configs[sid]?.group === group.id);
}

/** Creates a rule named `ha-group-ID` for each group that has at least one service. */
export function groupRules(groups: readonly Group[], configs: ServiceConfigs): NodeAffinityRule[] {
  return groups.flatMap((group): NodeAffinityRule[] => {
    const resources = members(group, configs);
    if (resources.length === 0) return [];
    const { nodes, isRestricted: isStrict } = group;
    return [
      { type: 'node-affinity', id: `ha-group-${group.id}`, resources, nodes, isStrict, isDisabled: false },
    ];
  });
}

/** Sets each service's `failback` from the `nofailback` option of its group. */
export function withGroupFailback(groups: readonly Group[], configs: ServiceConfigs): ServiceConfigs {
  if (groups.length === 0) return configs;
  const byId = new Map(groups.map((group) => [group.id, group]));
  const adopt = (config: ServiceConfig): ServiceConfig => {
    const group = byId.get(config.group ?? '');
    return group === undefined ? config : { ...config, failback: !group.hasNoFailback };
  };
  return Object.fromEntries(Object.entries(configs).map(([sid, config]) => [sid, adopt(config)]));
}
