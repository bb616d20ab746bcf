/** Tells whether two runs of the matrix leave the same cluster behind, whenever and however they got there. */
import { createHash } from 'node:crypto';
import type { World } from '#course/exercise/exercise.ts';
import { votes } from '#course/exercise/facts/cluster.ts';

/** Logs, the reader's own files, and states that a daemon writes again every few seconds. */
const TRANSIENT_FILE = /^\/(var\/log|var\/lib\/corosync|var\/lib\/pve-manager|run|tmp|root\/(?!\.ssh))/;
const TRANSIENT_ENTRY = /^priv\/lock\/|\/lrm_status$/;

/** Times and random ids in JSON, such as `"timestamp":1772438400` in the status of HA. */
const VARYING = /"(timestamp|uid|modifiedAtMs|sinceMs|poweredOnAtMs)":("[^"]*"|-?\d+)/g;

function hostState(world: World, host: string): unknown {
  const { files = {}, units = {}, packages } = world.os[host] ?? {};
  const entries = Object.entries(world.pmxcfs.hosts[host]?.database.entries ?? {});
  return {
    packages,
    votes: votes(world, host),
    units: Object.values(units).map(({ name, enabled, active }) => [name, enabled, active]),
    files: Object.entries(files)
      .filter(([path]) => !TRANSIENT_FILE.test(path))
      .map(([path, { content }]) => [path, content])
      .sort(),
    cluster: entries
      .filter(([path]) => !TRANSIENT_ENTRY.test(path))
      .map(([path, { content }]) => [path, content.replace(VARYING, '')])
      .sort(),
    pools: Object.values(world.zfs[host]?.pools ?? {}).map(({ name, state, isLoaded, content }) => [
      name,
      state,
      isLoaded,
      Object.keys(content.datasets).sort(),
    ]),
    guests: Object.keys(world.guests.running[host] ?? {}),
  };
}

/** A hash of the hardware, and of each host's services, settings, votes, datasets and running guests. */
export function endStateOf(world: World): string {
  const state = {
    hardware: world.hardware,
    hosts: Object.keys(world.hardware.hosts).map((host) => hostState(world, host)),
    hasLostData: Object.keys(world.guests.lostData),
  };
  return createHash('sha256').update(JSON.stringify(state).replace(VARYING, '')).digest('hex');
}
