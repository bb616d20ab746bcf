/** The names that Proxmox VE uses for VMs and for containers, for code that handles both. */
import type { GuestFile } from '../pmxcfs/guests.ts';

export interface GuestKind {
  readonly type: GuestFile['type'];
  /** The command-line tool that manages this kind of guest. */
  readonly tool: 'qm' | 'pct';
  /** The name used in messages. */
  readonly noun: 'VM' | 'CT';
  /** The HA resource type. */
  readonly service: 'vm' | 'ct';
  /** The prefix of task types, as in `qmstart`. */
  readonly task: 'qm' | 'vz';
}

export const VM: GuestKind = { type: 'qemu', tool: 'qm', noun: 'VM', service: 'vm', task: 'qm' };
export const CT: GuestKind = { type: 'lxc', tool: 'pct', noun: 'CT', service: 'ct', task: 'vz' };

/** Returns the kind for a guest type such as `qemu` or `lxc`. */
export function guestKindOf(type: GuestFile['type']): GuestKind {
  return type === 'qemu' ? VM : CT;
}
