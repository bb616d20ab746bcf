/** HA rules, and the HA groups that Proxmox VE 7 and 8 use instead. */
import type { World } from '#simulator/cluster.ts';
import { GROUPS, RULES, readText } from '#simulator/ha/live/files.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { readSections, type Section } from '#simulator/pmxcfs/section-config.ts';
import { fail } from '../pve-cli/errors.ts';

/** The sections of the groups file. */
export function groupSections(world: World, host: string): Section[] {
  return readSections(readText(world, host, GROUPS) ?? '');
}

/** Whether groups have been migrated to rules, after which none can be created. */
export function areGroupsMigrated(world: World, host: string): boolean {
  return isPveAtLeast(world.os[host], '9') && groupSections(world, host).length === 0;
}

/**
 * Checks that the cluster still supports HA groups.
 * @throws PveError if groups have been migrated to rules
 */
export function requireGroups(
  world: World,
  host: string,
  verb: 'index' | 'create' | 'update' | 'delete',
): void {
  if (!areGroupsMigrated(world, host)) return;
  fail(`cannot ${verb} group${verb === 'index' ? 's' : ''}: ha groups have been migrated to rules`);
}

/** A rule or group with its properties as written. */
export type HaRuleRow = { readonly type: string } & { readonly [property: string]: string };

/** Lists the HA rules (`/cluster/ha/rules`). */
export function haRuleRows(world: World, host: string): HaRuleRow[] {
  const sections = readSections(readText(world, host, RULES) ?? '');
  return sections.map(({ type, id, properties }) => ({ ...properties, rule: id, type }));
}

/**
 * Lists the HA groups (`/cluster/ha/groups`).
 * @throws PveError if groups have been migrated to rules
 */
export function haGroupRows(world: World, host: string): HaRuleRow[] {
  requireGroups(world, host, 'index');
  return groupSections(world, host).map(({ type, id, properties }) => ({ ...properties, group: id, type }));
}
