/** VM-specific wrappers around the guest helpers that `qm` shares with `pct`. */
import type { GuestConfig } from '#simulator/guests/config.ts';
import { VM } from '#simulator/guests/kinds.ts';
import type { Process, ShellContext } from '../../types.ts';
import * as guest from '../guest/guest-helpers.ts';

export { requireQuorum, runHaManager } from '../guest/guest-helpers.ts';

type HostContext = Pick<Process, 'ctx' | 'host'>;

export const vmidArgument = guest.vmidArgument(VM);

export const localVmIds = (where: HostContext) => guest.localVmids(where, VM);
export const requireVm = (where: HostContext, vmid: string) => guest.requireGuest(where, VM, vmid);

export function writeVm(ctx: ShellContext, host: string, vmid: string, config: GuestConfig): void {
  guest.writeGuest({ ctx, host }, VM, vmid, config);
}
