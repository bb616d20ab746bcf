/**
 * Programs for node administration: the API shell `pvesh`, user management, the firewall and the Proxmox VE daemons.
 */

import type { Program } from '../../types.ts';
import { daemons } from '../daemons.ts';
import { pmxcfs } from '../pmxcfs.ts';
import { pveFirewall } from '../pve-firewall.ts';
import { pvenode } from '../pvenode/pvenode.ts';
import { pvesh } from '../pvesh/pvesh.ts';
import { pvesubscription } from '../pvesubscription.ts';
import { pveum } from '../pveum/pveum.ts';
import { pveversion } from '../pveversion.ts';

export const programs: readonly Program[] = [
  ...daemons,
  pmxcfs,
  pveFirewall,
  pvenode,
  pvesh,
  pvesubscription,
  pveum,
  pveversion,
];
