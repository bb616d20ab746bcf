/** The counters of `ip -s`. Packets are not simulated: traffic is a steady trickle for as long as there was a link. */
import type { World } from '#simulator/cluster.ts';
import { carrierChanges, interfacesOf } from './interfaces.ts';

const PACKETS_PER_SECOND = 20;
const PACKET_BYTES = { RX: 212, TX: 187 } as const;
const MIN_WIDTHS = [10, 7, 6, 7, 7, 7];
const LABEL_INDENT = '    ';

/** Total time with a link since boot. */
function linkedMs(world: World, host: string, name: string): number {
  const { nowMs } = world.kernel;
  const view = interfacesOf(world, host).find((each) => each.name === name);
  if (!view?.card) return nowMs - (world.os[host]?.upSinceMs ?? 0);
  const changes = carrierChanges(world, host, name);
  return changes.reduce(
    (sum, { atMs, hasCarrier }, index) => sum + (hasCarrier ? (changes[index + 1]?.atMs ?? nowMs) - atMs : 0),
    0,
  );
}

/** Formats the counters. `-s -s` adds error details and `transns`, the number of carrier transitions. */
export function statisticsBlock(world: World, host: string, name: string, isDetailed: boolean): string {
  const packets = Math.floor((linkedMs(world, host, name) / 1000) * PACKETS_PER_SECOND);
  const widest = [packets * PACKET_BYTES.RX, packets];
  const widths = MIN_WIDTHS.map((width, column) => Math.max(width, String(widest[column] ?? 0).length));
  const row = (label: string, cells: readonly (string | number)[]) =>
    `${LABEL_INDENT}${label}${cells.map((cell, column) => String(cell).padStart((widths[column] ?? 0) - (column === 0 ? label.length : 0))).join(' ')}\n`;
  const direction = (side: 'RX' | 'TX', titles: string, errorTitles: string, lastError: number) =>
    row(`${side}:`, titles.split(' ')) +
    row('', [packets * PACKET_BYTES[side], packets, 0, 0, 0, 0]) +
    (isDetailed
      ? row(`${side} errors:`, ['', ...errorTitles.split(' ')]) + row('', ['', 0, 0, 0, 0, lastError])
      : '');
  return (
    direction('RX', 'bytes packets errors dropped missed mcast', 'length crc frame fifo overrun', 0) +
    direction(
      'TX',
      'bytes packets errors dropped carrier collsns',
      'aborted fifo window heartbt transns',
      carrierChanges(world, host, name).length,
    )
  );
}
