/** The warnings that Proxmox VE's tools print about invalid lines in the files that they read. */
import { clusterGuests, guestWarnings } from '#simulator/guests/config.ts';
import { readText } from '#simulator/ha/live/files.ts';
import { parseDatacenterConfig } from '#simulator/pmxcfs/datacenter.ts';
import { sectionWarnings } from '#simulator/pmxcfs/section-config.ts';
import type { Process } from '../types.ts';
import type { Parameters } from './declaration.ts';

/** Each file with the command lines that are known to read it. */
const READERS: Readonly<Record<string, RegExp>> = {
  'storage.cfg':
    /^(?:pvesm|vzdump|qmrestore|(?:qm|pct) (?:create|clone|destroy|migrate|restore|set|start))\b|^pvesh .*\/storage/,
  'replication.cfg': /^pvesr |^pvesh .*\/replication/,
  'ha/resources.cfg': /^ha-manager (?!group)|^pvesh .*\/ha\/resources/,
  'ha/groups.cfg': /^ha-manager group|^pvesh .*\/ha\/groups/,
  'ha/rules.cfg': /^ha-manager rules|^pvesh .*\/ha\/rules/,
  'jobs.cfg': /^pvesh .*\/backup/,
  'datacenter.cfg': /^(?:qm|pct) migrate|^pvesh .*\/options/,
};

export function fileWarnings(
  { ctx: { world }, host, args }: Process,
  tool: string,
  { text, rest }: Parameters,
): string[] {
  const line = [tool, ...args].join(' ');
  const ofCluster = Object.entries(READERS).flatMap(([file, readers]) => {
    const content = readers.test(line) && readText(world, host, file);
    if (!content) return [];
    if (file === 'datacenter.cfg') return parseDatacenterConfig(content).warnings;
    return sectionWarnings(content).map((warning) => `file /etc/pve/${file} ${warning}`);
  });
  const ofGuests = clusterGuests(world, host).flatMap(({ type, vmid }) => {
    const isRead =
      tool === 'vzdump'
        ? text.all === '1' || rest.includes(vmid)
        : tool === (type === 'qemu' ? 'qm' : 'pct') && (text.vmid === vmid || args[0] === 'list');
    return isRead ? guestWarnings(world, host, type, vmid) : [];
  });
  return [...ofCluster, ...ofGuests];
}
