/** Determines which VLANs a node's bridges pass on. */
import type { Node } from '../inventory.ts';
import type { PastedInterface, PastedNetwork } from '../parse/network-facts.ts';
import { isBridge, optionValues } from './interface-stack.ts';

/** Undefined without `bridge-vids`. VLAN 1 is the untagged one, which every bridge has. */
function rangesOf(bridge: PastedInterface | undefined): { from: number; to: number }[] | undefined {
  if (!bridge?.options.has('bridge-vids')) return undefined;
  return [...`1 ${optionValues(bridge, 'bridge-vids')}`.matchAll(/(\d+)(?:-(\d+))?/g)].map(
    ([, from, to = from]) => ({ from: Number(from), to: Number(to) }),
  );
}

export function vlansOf({ interfaces }: PastedNetwork): Node['vlans'] {
  const vlans = [...interfaces.values()].filter(isBridge).flatMap((stanza) => {
    const ranges = rangesOf(stanza);
    return ranges ? { bridge: stanza.name, ranges } : [];
  });
  return vlans.length > 0 ? vlans : undefined;
}

/** Whether the bridge, such as an SDN VNet, is built on a VLAN that the bridge below it does not pass on. */
export function isOnFilteredVlan({ interfaces }: PastedNetwork, bridge: PastedInterface): boolean {
  const [, parent = '', tag] = /^(\S+)\.(\d+)$/.exec(optionValues(bridge, 'bridge-ports').join(' ')) ?? [];
  return (
    rangesOf(interfaces.get(parent))?.every(({ from, to }) => Number(tag) < from || to < Number(tag)) ?? false
  );
}
