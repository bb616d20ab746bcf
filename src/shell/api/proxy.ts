/** Checks the route of a web request: through the host's pveproxy to the target node's pveproxy and pvedaemon. */

import type { World } from '#simulator/cluster.ts';
import { isUnitActive } from '#simulator/os/units.ts';
import { canReachNode } from '#simulator/pmxcfs/host-address.ts';

/** The error that the web interface of `host` shows for the pages of `node`; undefined if they load. */
export function proxyFailure(world: World, host: string, node: string): string | undefined {
  if (node !== host && !canReachNode(world, host, node)) return 'No route to host (595)';
  const isServing = ['pveproxy', 'pvedaemon'].every((unit) => isUnitActive(world, node, unit));
  return isServing ? undefined : 'Connection refused (595)';
}
