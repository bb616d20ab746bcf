/** Builds the simulator inputs that break or repair a part of the cluster. Loaded together with the simulator. */
import type { World } from '#simulator/cluster.ts';
import { VM } from '#simulator/guests/kinds.ts';
import { othersIn } from '#simulator/hardware/path-cuts.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { faultRefusal } from '#simulator/os/faults.ts';
import type { FailureMode, Part } from './parts.ts';

/** One-way delay of a slow network, more than the Corosync token of a small cluster tolerates. */
const SLOW_MS = 2000;

/** The region that `corruptInputs` overwrites, in MiB: after the ZFS labels, where a pool stores its first data. */
const CORRUPTED = { fromMib: 20, mib: 400 } as const;

/** The faults that cut or restore every path from a host into a network, or from the network to the host. */
function pathFaults(
  world: World,
  host: string,
  { kind, name: network, isDone }: FailureMode,
): readonly Fault[] {
  return othersIn(world.hardware, host, network).map((other) => ({
    kind: isDone ? 'restore-path' : 'cut-path',
    ...(kind === 'sending' ? { from: host, to: other } : { from: other, to: host }),
    network,
  }));
}

function faultsFor(world: World, host: string, harm: FailureMode): readonly Fault[] {
  const { kind, name, isDone } = harm;
  switch (kind) {
    case 'power':
      return [{ kind: isDone ? 'power-on' : 'power-off', host }];
    case 'cable':
      return [{ kind: isDone ? 'plug' : 'unplug', host, nic: name }];
    case 'sending':
    case 'hearing':
      return pathFaults(world, host, harm);
    case 'disk':
      return [{ kind: isDone ? 'plug-disk' : 'pull-disk', host, disk: name }];
    case 'errors': {
      const percent = isDone ? 0 : 100;
      return [{ kind: 'disk-errors', host, disk: name, readPercent: percent, writePercent: percent }];
    }
    case 'switch':
      return [{ kind: isDone ? 'switch-on' : 'switch-off', switch: name }];
    case 'delay':
      return [{ kind: 'latency', network: name, ms: isDone ? 0 : SLOW_MS }];
    case 'feed':
      return [{ kind: isDone ? 'feed-on' : 'feed-off', feed: name }];
    case 'service':
      return [{ kind: 'kill-unit', host, unit: name }];
    default:
      return [];
  }
}

/** Converts faults to inputs, dropping those that cannot be applied in the current state. */
function applicableInputs(world: World, faults: readonly Fault[]): readonly Input[] {
  return faults
    .filter((fault) => faultRefusal(world, fault) === undefined)
    .map((fault) => ({ kind: 'hardware.fault', fault }));
}

/** Runs a command in a separate session, so that a program in the visible terminal is not disturbed. */
function commandInputs(host: string, text: string): readonly Input[] {
  const session = `${host}-repair`;
  return [
    { kind: 'shell.open', session, host },
    { kind: 'shell.line', session, text },
  ];
}

/** Returns the inputs that cause this failure, or repair it if it is already active. */
export function toggleInputs(world: World, part: Part, harm: FailureMode): readonly Input[] {
  const { host = part.name, label } = part;
  const { kind, name, isDone } = harm;
  if (kind === 'space') return [{ kind: 'zfs.fill', host, pool: name, isFull: !isDone }];
  if (kind === 'service' && isDone) return commandInputs(host, `systemctl start ${name}`);
  if (kind !== 'guest') return applicableInputs(world, faultsFor(world, host, harm));
  const tool = label.startsWith(VM.noun) ? 'qm' : 'pct';
  return isDone ? commandInputs(host, `${tool} start ${name}`) : [{ kind: 'guests.kill', host, vmid: name }];
}

/** Returns the inputs that silently corrupt data on a disk. */
export function corruptInputs(world: World, { host = '', name }: Part): readonly Input[] {
  return applicableInputs(world, [{ kind: 'corrupt-disk', host, disk: name, ...CORRUPTED }]);
}
