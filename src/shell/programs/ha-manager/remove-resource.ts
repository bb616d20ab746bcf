/** Removes a resource from HA management. */

import { splitList } from '#simulator/settings/values.ts';
import type { Process } from '../../types.ts';
import { readHaResources, writeHaResources } from './resource-config.ts';
import { ruleSections, writeRules } from './rule-config.ts';

/** Removes a resource from all rules and deletes rules that become empty. */
function purgeRules(process: Process, sid: string): void {
  const sections = ruleSections(process);
  const isIn = (resources = '') => splitList(resources).includes(sid);
  if (!sections.some(({ properties }) => isIn(properties.resources))) return;
  const purged = sections.flatMap((section) => {
    if (!isIn(section.properties.resources)) return [section];
    const others = splitList(section.properties.resources).filter((one) => one !== sid);
    const properties = { ...section.properties, resources: others.join(',') };
    return others.length === 0 ? [] : [{ ...section, properties }];
  });
  writeRules(process, purged);
}

/** Removes a resource and, with `hasToPurge`, its entries in rules. The caller must hold the HA lock. */
export function removeResource(process: Process, sid: string, hasToPurge: boolean): void {
  const { ctx, host } = process;
  const others = readHaResources(ctx, host).filter((one) => one.sid !== sid);
  writeHaResources(ctx, host, others);
  if (hasToPurge) purgeRules(process, sid);
}
