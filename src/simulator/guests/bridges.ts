/** Looks up the network bridges that guests' network cards are attached to. */
import type { OsWorld } from '../os/types.ts';
import { isNetworkCard } from '../settings/guest-options.ts';
import { readProperties } from '../settings/property-string.ts';
import type { GuestConfig } from './config-text.ts';

/** The first bridge in a guest's configuration that does not exist on this host. */
export function missingBridge({ os }: OsWorld, host: string, config: GuestConfig): string | undefined {
  const text = os[host]?.files['/etc/network/interfaces']?.content ?? '';
  const known = [...text.matchAll(/^\s*iface\s+(\S+)/gm)].map(([, name]) => name);
  const named = Object.entries(config).flatMap(([key, card]) =>
    isNetworkCard(key) ? (readProperties(card).bridge ?? []) : [],
  );
  return named.find((bridge) => !known.includes(bridge));
}

/** The bridges in this host's network configuration. */
export function bridgesOf({ os }: OsWorld, host: string): string[] {
  const stanzas = (os[host]?.files['/etc/network/interfaces']?.content ?? '').split(/^\s*iface\s+/m);
  return stanzas.flatMap((stanza) => (/^\s*bridge[-_]ports\s/m.test(stanza) ? stanza.split(/\s/, 1) : []));
}
