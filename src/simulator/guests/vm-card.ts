/** Network cards of VMs: `virtio=BC:24:11:0A:5C:F2,bridge=vmbr0`. */
import type { Context } from '../kernel/types.ts';
import { parseDeviceOptions } from './disks.ts';
import { newMacAddress } from './network-card.ts';
import type { GuestsWorld } from './types.ts';

/** The network card models that QEMU emulates. */
const MODELS =
  `e1000 e1000-82540em e1000-82544gc e1000-82545em e1000e i82551 i82557b i82559er ne2k_isa ne2k_pci pcnet
  rtl8139 virtio vmxnet3`.split(/\s+/);
const OPTIONS = ['bridge', 'firewall', 'link_down', 'mtu', 'queues', 'rate', 'tag', 'trunks'];
const ADDRESS = /^[a-f0-9][02468ace](?::[a-f0-9]{2}){5}$/i;

interface Card {
  readonly model: string | undefined;
  readonly macaddr: string | undefined;
  readonly options: Readonly<Record<string, string>>;
}

function readCard(text: string): Card {
  const { model: named, macaddr, ...all } = parseDeviceOptions(text);
  const model = named ?? Object.keys(all).find((key) => MODELS.includes(key));
  const { [model ?? '']: ownAddress, ...options } = all;
  return { model, macaddr: macaddr ?? (ownAddress || undefined), options };
}

/** Validates a `netN` value. Returns the error messages by property, or an empty object. */
export function cardProblems(text: string): Readonly<Record<string, string>> {
  const { model, macaddr, options } = readCard(text);
  const unknownKeys = Object.keys(options).filter((key) => !OPTIONS.includes(key));
  return {
    ...(model === undefined ? { model: 'property is missing and it is not optional' } : {}),
    ...(macaddr === undefined || ADDRESS.test(macaddr)
      ? {}
      : { macaddr: 'invalid format - value does not look like a valid unicast MAC address' }),
    ...Object.fromEntries(
      unknownKeys.map((key) => [
        key,
        'property is not defined in schema and the schema does not allow additional properties',
      ]),
    ),
  };
}

/** Normalises a `netN` value: adds a MAC address if it has none, and sorts the options. */
export function completeCard<W extends GuestsWorld>(
  ctx: Pick<Context<W>, 'world'>,
  host: string,
  text: string,
): string {
  const { macaddr, ...card } = readCard(text);
  return cardText(card, macaddr ?? newMacAddress(ctx, host));
}

/** Returns the `netN` value with a new MAC address. */
export function withNewMacAddress<W extends GuestsWorld>(
  ctx: Pick<Context<W>, 'world'>,
  host: string,
  text: string,
): string {
  return cardText(readCard(text), newMacAddress(ctx, host));
}

function cardText({ model, options }: Pick<Card, 'model' | 'options'>, macaddr: string): string {
  const words = Object.keys(options)
    .sort()
    .map((key) => `${key}=${options[key]}`);
  return [`${model}=${macaddr}`, ...words].join(',');
}
