/** The cluster's own Ceph in the inventory. */
import * as z from 'zod/mini';
import { integer, list, name } from '#course/start/cluster-schema.ts';
import { LIMITS } from '../limits.ts';
import { excerpt, flag, gibibytes, POOLS_MAX } from './values.ts';

export const ceph = z.object({
  health: z.optional(z.enum(['OK', 'WARN', 'ERR'])),
  /** The health messages, such as `1 osds down`. */
  messages: list(excerpt, 32),
  /** The output ends among the messages, so there may be more. */
  areChecksCut: flag,
  /** The cluster's flags, such as `noout` or `pauserd`. Includes `full` if an OSD or a pool is full. */
  flags: z.optional(list(name, 32)),
  /** The monitors; empty if unknown. A tiebreaker's `node` is a host outside the cluster. */
  monitors: list(z.object({ node: name, isDown: flag }), LIMITS.nodes),
  /** The number of monitors, even if their nodes are unknown. */
  monitorCount: z.optional(integer(1, 1000)),
  /** The most nodes that can have an OSD; absent unless the number of all OSDs was read. */
  osdHostsMax: z.optional(integer(0, 100_000)),
  /** The OSDs; empty if unknown. `node` is absent if the pasted output shows only the number of OSDs. */
  osds: list(
    z.object({
      id: integer(0, 99_999),
      node: z.optional(name),
      class: z.optional(name),
      isDown: flag,
      isOut: flag,
      /** The OSD's size according to its CRUSH weight. */
      sizeGib: z.optional(gibibytes),
    }),
    2000,
  ),
  /** The Ceph pools; empty if unknown. */
  pools: list(
    z.object({
      name,
      size: integer(1, 32),
      minSize: integer(1, 32),
      /** The failure domain; absent if the CRUSH rule was not read. `other`: rack, room and the like. */
      domain: z.optional(z.enum(['host', 'osd', 'other'])),
      /** The device class that its CRUSH rule takes. */
      class: z.optional(name),
      /** The pool is erasure-coded, so `size` counts chunks instead of copies. */
      isErasure: flag,
      /** Another pool that its storage needs: erasure-coded data, or the metadata of a CephFS. */
      needs: z.optional(name),
    }),
    POOLS_MAX,
  ),
  /** `ceph.conf` sets defaults other than size 3 and min_size 2. */
  hasOtherDefaults: flag,
  /** The capacity of all OSDs, and the part in use, counting every copy. */
  rawGib: z.optional(gibibytes),
  usedGib: z.optional(gibibytes),
  /** A monitor is down, even if the pasted output does not say which. */
  lacksMonitor: flag,
  /** Some placement groups have fewer copies than they should. */
  isDegraded: flag,
  /** Some placement groups serve no I/O. */
  isInactive: flag,
  /** Some objects are inconsistent or unfound. */
  hasDamagedData: flag,
});
