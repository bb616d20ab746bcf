/** The model of every network card: a port of an Intel 10GBASE-T adapter. */
import type { HardwareWorld } from './types.ts';

export const NIC_DRIVER = 'ixgbe';
export const NIC_SPEED_MBIT = 10_000;

/** A card's PCI address, such as `0000:03:00.1`. Each adapter has two ports. */
export function pciAddress({ hardware }: HardwareWorld, host: string, nic: string): string {
  const index = hardware.hosts[host]?.nics.findIndex(({ name }) => name === nic) ?? 0;
  return `0000:${(3 + Math.floor(index / 2)).toString(16).padStart(2, '0')}:00.${index % 2}`;
}
