/** The values that the report assumes where the pasted output says nothing. The user can change them. */
import * as z from 'zod/mini';
import { integer } from '#course/start/cluster-schema.ts';
import type { Inventory } from './inventory.ts';

export const ASSUMPTION_RANGES = { diskGb: [10, 100_000], bootSeconds: [1, 900] } as const;
export const STORAGE_GUESSES = ['unknown', 'local', 'replicated', 'ceph'] as const;

/** The assumptions that the user can edit. */
export const assumptionsSchema = z.object({
  /** The size assumed for disks whose size the pasted output does not show. */
  diskGb: integer(...ASSUMPTION_RANGES.diskGb),
  bootSeconds: integer(...ASSUMPTION_RANGES.bootSeconds),
  links: integer(1, 8),
  hasQdevice: z.boolean(),
  /** The corosync link that also carries clients, replication and the QDevice; -1 for a separate LAN. */
  clientLink: integer(-1, 7),
  hasSharedSwitch: z.boolean(),
  /** Whether to assume bonded ports on nodes whose network configuration the pasted output does not show. */
  hasBonds: z.boolean(),
  /** Whether external storage systems survive the loss of a controller, power supply or path. */
  hasRedundantStorage: z.optional(z.boolean()),
  /** The storage assumed for guests whose storage the pasted output does not show. */
  storage: z.enum(STORAGE_GUESSES),
});

export type Assumptions = z.infer<typeof assumptionsSchema>;

export interface Cluster {
  readonly inventory: Inventory;
  readonly assumptions: Assumptions;
}

function subnetOf(address: string | undefined): string | undefined {
  return /^(\d+\.\d+\.\d+)\.\d+$/.exec(address ?? '')?.[1];
}

export function defaultAssumptions({
  nodes,
  seenLinks = 1,
  links = seenLinks,
  hasQdevice = false,
  hasBonds = false,
  qdeviceAddress,
}: Inventory): Assumptions {
  const subnet = subnetOf(qdeviceAddress);
  const qdeviceLink = subnet
    ? (nodes[0]?.addresses.findIndex((each) => subnetOf(each) === subnet) ?? -1)
    : -1;
  const clientLink = links === 1 ? 0 : qdeviceLink;
  return {
    diskGb: 1000,
    bootSeconds: 40,
    links,
    hasQdevice,
    clientLink,
    hasSharedSwitch: false,
    hasBonds,
    hasRedundantStorage: false,
    storage: 'unknown',
  };
}
