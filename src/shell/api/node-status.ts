import type { World } from '#simulator/cluster.ts';
import { PROCESSORS, processorModel } from '#simulator/hardware/processors.ts';
import { rootSpace } from '#simulator/os/files/local-space.ts';
import { kernelReleaseOf } from '#simulator/os/release.ts';
import { memoryOf, swapUsage } from '../programs/processes/memory.ts';
import { processorLoad } from './nodes.ts';

/** Sizes in bytes. For memory, `available` also includes reclaimable caches. */
type Space = { readonly total: number; readonly used: number; readonly free: number };

/** `/nodes/NODE/status`: the simulated fields of a node's summary. */
export type NodeStatus = {
  /** CPU usage as a fraction of all processors. */
  readonly cpu: number;
  readonly cpuinfo: {
    readonly cores: number;
    readonly cpus: number;
    readonly mhz: string;
    readonly model: string;
    readonly sockets: number;
  };
  readonly memory: Space & { readonly available: number };
  readonly swap: Space;
  readonly rootfs: Space & { readonly avail: number };
  /** The time since boot, in seconds. */
  readonly uptime: number;
  /** The manager's version, e.g. `pve-manager/9.1.1/42db4a6cf33dac83`. */
  readonly pveversion: string;
  readonly 'current-kernel': {
    readonly sysname: 'Linux';
    readonly release: string;
    readonly version: string;
    readonly machine: 'x86_64';
  };
};

/** Reads a node's local status. */
export function nodeStatus(world: World, node: string): NodeStatus {
  const os = world.os[node];
  const { total, used, free, available } = memoryOf(world, node);
  const { usedBytes: taken, freeBytes: left } = rootSpace(world, node);

  const { release: kernel, version } = kernelReleaseOf(os);
  return {
    cpu: processorLoad(world, node),
    cpuinfo: {
      cores: PROCESSORS,
      cpus: PROCESSORS,
      mhz: processorModel.mhz.toFixed(3),
      model: processorModel.name,
      sockets: 1,
    },
    memory: { total, used, free, available },
    swap: swapUsage(world, node),
    rootfs: { total: taken + left, used: taken, free: left, avail: left },
    uptime: Math.floor((world.kernel.nowMs - (os?.upSinceMs ?? 0)) / 1000),
    pveversion: `pve-manager/${os?.pveVersion}`,
    'current-kernel': { sysname: 'Linux', release: kernel, version, machine: 'x86_64' },
  };
}
