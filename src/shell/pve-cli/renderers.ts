/** Human-readable value formats of the Proxmox VE tools (PVE::Format). */
import type { World } from '#simulator/cluster.ts';
import { clockText, dateText, timezoneOf, toWallTime } from '#simulator/os/wall-clock.ts';

/** Formats a fraction as a percentage, such as `1.27%`. */
export function fractionText(value: number): string {
  return `${(value * 100).toFixed(2)}%`;
}

/** Formats Unix seconds in a host's time zone: `2022-11-22 10:15:03`. */
export function timestampText(world: World, host: string, seconds: number): string {
  const time = toWallTime(seconds * 1000, timezoneOf(world, host));
  return `${dateText(time)} ${clockText(time)}`;
}
