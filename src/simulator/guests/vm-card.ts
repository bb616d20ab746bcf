/** Network cards of VMs: `virtio=BC:24:11:0A:5C:F2,bridge=vmbr0`. */
import type { Context } from '../kernel/types.ts';
import { VM_CARD } from '../settings/guest-devices.ts';
import { formatProperties, readProperties } from '../settings/property-string.ts';
import { newMacAddress } from './network-card.ts';
import type { GuestsWorld } from './types.ts';

/** Normalises a `netN` value: adds a MAC address if it has none, and sorts the options. */
export function completeCard<W extends GuestsWorld>(
  ctx: Pick<Context<W>, 'world'>,
  host: string,
  text: string,
): string {
  return cardText(text, readProperties(text, VM_CARD.format).macaddr ?? newMacAddress(ctx, host));
}

/** Returns the `netN` value with a new MAC address. */
export function withNewMacAddress<W extends GuestsWorld>(
  ctx: Pick<Context<W>, 'world'>,
  host: string,
  text: string,
): string {
  return cardText(text, newMacAddress(ctx, host));
}

function cardText(text: string, address: string): string {
  const { model, macaddr: _, ...options } = readProperties(text, VM_CARD.format);
  return formatProperties(options, `${model}=${address}`);
}
