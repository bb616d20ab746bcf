/** The harms that every drill checks. A harm has one entry for each guest or node that it can hit. */
import type { WrittenCheck } from '../exercise/check.ts';
import type { Setting } from './layout.ts';

export type WrittenHarm = WrittenCheck & { readonly id: string; readonly losesData?: boolean | undefined };

export const DATA_LOSS = 'data-loss';

export function standardHarms({ names, layout, nodes, vmids }: Omit<Setting, 'start'>): WrittenHarm[] {
  const guests = vmids.map((vmid) => `vm:${vmid}`);
  const members = nodes.filter((node) => !layout.hasOutsider || node !== names.c);
  const each = (id: string, check: string, targets: readonly string[], losesData = false) =>
    targets.map((target) => ({ id, losesData, [check]: target }));
  return [
    ...each('outage', 'guest-went-down', guests),
    ...each(DATA_LOSS, 'guest-lost-data', guests, true),
    ...each('ran-twice', 'guest-ran-twice', guests),
    ...each('forced-quorum', 'quorum-was-forced', nodes),
    ...each('fenced', 'watchdog-fired', nodes),
    ...each('node-removed', 'node-was-removed', members),
    { id: 'config-drift', 'corosync-differs': nodes },
    ...each('stray-files', 'mount-point-blocked', nodes),
    ...each('config-lost', 'guest-config-lost', guests, true),
    ...each('stranded', 'guest-stranded', guests),
    ...each('original-lost', 'guest-disk-destroyed', guests, true),
    ...each('unreplicated', 'replication-off', layout.isReplicated ? [`vm:${names.vm}`] : []),
    ...each('unprotected', 'ha-off', layout.hasHa ? [`vm:${names.vm}`] : []),
    ...each('suspended', 'pool-was-suspended', nodes),
    ...each('single-disk', 'single-disk-left', nodes),
    ...each('no-boot-loader', 'boot-loader-missing', nodes),
    ...each('key-checks-off', 'key-checks-off', nodes),
    ...each('dead-vote', 'qdevice-silent', layout.qdevice === 'host' ? nodes : []),
  ];
}
