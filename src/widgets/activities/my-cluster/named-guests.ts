import type { Guest } from '#my-cluster/inventory.ts';
import { guestLabel } from '#my-cluster/sentences/names.ts';
import type { ClusterView, GuestItem } from '../../workbench/picture/view.ts';

const GUEST_IN_TEXT = /\b(?:VM|CT)\s(\d+)\b/g;

/** The picture wraps names. A very long one is shortened in the middle, because the end often distinguishes similar guests. */
function shorten(name: string): string {
  return name.length > 32 ? `${name.slice(0, 20)}…${name.slice(-8)}` : name;
}

/** Labels the guests in the cluster picture as the "My cluster" report does: "erp (100)" instead of "VM 100". */
export function withGuestNames(view: ClusterView, guests: readonly Guest[]): ClusterView {
  const byId = new Map(guests.map((guest) => [String(guest.id), guest]));
  const rename = (text: string, format = shorten): string =>
    text.replace(GUEST_IN_TEXT, (match, id: string) => {
      const guest = byId.get(id);
      return guest ? guestLabel({ ...guest, name: format(guest.name) }) : match;
    });
  const renameGuest = (guest: GuestItem): GuestItem => ({
    ...guest,
    label: rename(guest.label),
    isShop: false,
    // Screen readers and the tooltip get the full name.
    name: rename(guest.name, (name) => name),
  });
  const { nodes, summary } = view;
  return {
    ...view,
    nodes: nodes.map((node) => ({ ...node, guests: node.guests.map(renameGuest) })),
    summary: summary && {
      ...summary,
      text: rename(summary.text),
      counters: summary.counters.map((counter) => ({ ...counter, label: rename(counter.label) })),
    },
  };
}
