/** Authentication realms from `/etc/pve/domains.cfg`, plus the built-in `pam` and `pve`. */
import type { World } from '#simulator/cluster.ts';
import { readText } from '#simulator/ha/live/files.ts';
import { readSections, type Section } from '#simulator/pmxcfs/section-config.ts';
import { readProperties } from '#simulator/settings/property-string.ts';
import type { ApiObject } from '../api/schema.ts';

export const REALMS_CFG = 'domains.cfg';

const BUILT_IN = {
  pam: 'Linux PAM standard authentication',
  pve: 'Proxmox VE authentication server',
} as const;

export function isBuiltIn(name: string): boolean {
  return Object.hasOwn(BUILT_IN, name);
}

/** The configured realms and any built-in ones that the file omits. */
export function realmsOf(world: World, host: string): readonly Section[] {
  const written = readSections(readText(world, host, REALMS_CFG) ?? '');
  const missing = Object.entries(BUILT_IN)
    .filter(([name]) => !written.some(({ id }) => id === name))
    .map(([name, comment]) => ({ type: name, id: name, properties: { comment } }));
  return [...missing, ...written];
}

/** Returns the response of `/access/domains`: the realms, sorted by name. */
export function realmRows(world: World, host: string): readonly ApiObject[] {
  return realmsOf(world, host)
    .map(({ id, type, properties: { comment, tfa } }) => ({
      realm: id,
      type,
      ...(comment ? { comment } : {}),
      ...(tfa ? { tfa: readProperties(tfa).type ?? tfa } : {}),
    }))
    .sort((a, b) => (a.realm < b.realm ? -1 : 1));
}
