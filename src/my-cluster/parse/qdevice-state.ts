/** Determines whether there is a QDevice and whether it votes, which takes both `corosync.conf` and `pvecm status`. */
import type { Paste } from './paste.ts';

export function resolveQdeviceState({ settings, nodes }: Paste): void {
  const { qdevice, lacksQdeviceFlag, expectedVotes = 0, totalVotes = 0 } = settings;
  if (!lacksQdeviceFlag) return;
  if (!qdevice) settings.qdevice = false;
  else if (nodes.some(({ isMember }) => isMember) || expectedVotes > totalVotes)
    settings.isQdeviceSilent = true;
}
