/** Selects the local guests that a bulk command acts on. */
import { type GuestConfig, guestConfig } from '#simulator/guests/config.ts';
import { CT, type GuestKind, VM } from '#simulator/guests/kinds.ts';
import { type Startup, startupOf } from '#simulator/guests/startup.ts';
import { isOn, splitList } from '#simulator/settings/values.ts';
import { guestsOfNode } from '../../api/guests.ts';
import type { Process } from '../../types.ts';
import { isHaManaged } from '../guest/guest-helpers.ts';

export interface ListedGuest extends Startup {
  readonly vmid: string;
  readonly kind: GuestKind;
  readonly isRunning: boolean;
  readonly config: GuestConfig;
}

/** All guests of this node, or only those in `vms`, sorted by VMID. */
export function listedGuests({ ctx, host }: Process, vms: string | undefined): ListedGuest[] {
  const named = vms === undefined ? undefined : splitList(vms);
  return [VM, CT]
    .flatMap((kind) =>
      guestsOfNode(ctx.world, host, kind.type).map(({ vmid, status }) => {
        const config = guestConfig(ctx.world, host, kind.type, String(vmid)) ?? {};
        const isRunning = status === 'running';
        return { vmid: String(vmid), kind, isRunning, config, ...startupOf(config) };
      }),
    )
    .filter(({ vmid }) => named === undefined || named.includes(vmid))
    .sort((a, b) => Number(a.vmid) - Number(b.vmid));
}

/** Like `listedGuests`, but in startup order and without templates or HA-managed guests. */
export function guestsInStartupOrder(process: Process, vms: string | undefined): ListedGuest[] {
  return listedGuests(process, vms)
    .filter(({ vmid, kind, config }) => !isOn(config.template) && !isHaManaged(process, kind, vmid))
    .sort((a, b) => a.order - b.order);
}
