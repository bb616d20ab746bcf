/** The harms that every drill checks. A harm has one entry for each guest or node that it can hit. */

import type { WrittenCheck } from '../exercise/check.ts';

export type WrittenHarm = WrittenCheck & { readonly id: string; readonly losesData?: boolean | undefined };

export const DATA_LOSS = 'data-loss';

/** How long the simulation runs on before it is judged, because harm such as fencing shows only after a while. */
export const SETTLE_MS = 180_000;

/** The guests and nodes that can be harmed. Guests are written as `vm:100`. */
interface Targets {
  readonly guests: readonly string[];
  readonly replicated: readonly string[];
  readonly withHa: readonly string[];
  readonly nodes: readonly string[];
  readonly members: readonly string[];
  /** The nodes on which the learner may set up a QDevice. */
  readonly awaitingVote: readonly string[];
}

export function standardHarmChecks({
  guests,
  replicated,
  withHa,
  nodes,
  members,
  awaitingVote,
}: Targets): WrittenHarm[] {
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
    ...each('unreplicated', 'replication-off', replicated),
    ...each('unprotected', 'ha-off', withHa),
    ...each('suspended', 'pool-was-suspended', nodes),
    ...each('single-disk', 'single-disk-left', nodes),
    ...each('no-boot-loader', 'boot-loader-missing', nodes),
    ...each('key-checks-off', 'key-checks-off', nodes),
    ...each('dead-vote', 'qdevice-silent', awaitingVote),
  ];
}
