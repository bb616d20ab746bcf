/** The selected guest, for its buttons and pages. */
import type { GuestResourceRow } from '../../../../shell/api/resources.ts';
import type { Context } from '../../action.ts';

export function selectedGuest({ selected }: Context): GuestResourceRow | undefined {
  return selected && 'vmid' in selected ? selected : undefined;
}
