/**
 * The script that moves a Proxmox VE node's guests to a new pool. The outer subshell makes bash read all of it before
 * it runs. The inner one ends at the first error, after which the last part restores service on the old pool.
 */
import type { Rebuild } from '../../../simulator/zfs/planner/task.ts';

interface ScriptPart {
  readonly id: 'names' | 'create' | 'createReusing' | 'copy' | 'stop' | 'swap' | 'resume';
  readonly lines: readonly string[];
}

const NAMES = [
  "STORAGE='<STORAGE-ID>'",
  "VMS='<VM-IDS>'",
  "CTS='<CONTAINER-IDS>'",
  'pvesh get "/storage/$STORAGE" --output-format yaml | grep -E "^pool: $POOL(/|$)" || exit',
  'for id in $VMS; do qm status $id | grep running || exit; done',
  'for id in $CTS; do pct status $id | grep running || exit; done',
  'OLD=$(zpool get -H -o value guid $POOL) || exit',
  `JOBS_IN=$(pvesr list | awk -v to="local/$(hostname -s)" '$2 == to && $NF == "yes" { print $1 }')`,
  `JOBS_OUT=$(pvesr status | awk '$2 == "Yes" { print $1 }')`,
];

/** Outgoing jobs can go on, because `zfs send -R` holds its snapshots and the second stream brings their new ones. */
const COPY = [
  'for job in $JOBS_IN; do pvesr disable $job; done',
  'sleep 60',
  'zfs snapshot -r $POOL@pool-move-1',
  'zfs send -R $POOL@pool-move-1 | zfs recv -Fu $POOL-new',
];

/** For an HA guest, `shutdown` only requests the state `stopped` and returns at once. */
const STOP = [
  'for job in $JOBS_OUT; do pvesr disable $job; done',
  'while pvesr status | grep SYNCING; do sleep 10; done',
  'for id in $VMS; do',
  '  qm shutdown $id --timeout 600',
  '  qm wait $id --timeout 900',
  'done',
  'for id in $CTS; do',
  '  pct shutdown $id --timeout 600',
  '  timeout 900 sh -c "until pct status $id | grep stopped; do sleep 2; done"',
  'done',
  'pvesm set $STORAGE --disable 1',
  'sleep 15',
];

/** The last snapshot follows the renaming, so not even a guest that the user forgot can write after it. */
const SWAP = [
  'zpool export $POOL',
  'zpool import -N $OLD $POOL-old',
  'zfs snapshot -r $POOL-old@pool-move-2',
  'zfs send -R -I @pool-move-1 $POOL-old@pool-move-2 | zfs recv -Fu $POOL-new',
  // udev briefly opens each volume that has changed.
  'sleep 10',
  'zpool export $POOL-old $POOL-new',
  'zpool import $POOL-new $POOL',
  ')',
];

/** No guest starts without a pool, because HA would then try another node, whose replica is older. */
const RESUME = [
  'zpool list $POOL || { zpool export $POOL-old; zpool import $OLD $POOL; } || exit',
  'pvesm set $STORAGE --disable 0',
  'for id in $VMS; do qm status $id | grep running || qm start $id; done',
  'for id in $CTS; do pct status $id | grep running || pct start $id; done',
  'zfs destroy -r $POOL@pool-move-1,pool-move-2',
  'for job in $JOBS_IN $JOBS_OUT; do pvesr enable $job; done',
  'zpool status $POOL',
  ')',
];

export function moveScript(pool: string, { commands }: Rebuild): ScriptPart[] {
  const isReusing = commands.some((command) => command.startsWith('zpool remove'));
  const parts: ScriptPart[] = [
    { id: 'names', lines: ['(', `POOL=${pool}`, ...NAMES] },
    { id: isReusing ? 'createReusing' : 'create', lines: ['(', 'set -eo pipefail', ...commands] },
    { id: 'copy', lines: COPY },
    { id: 'stop', lines: STOP },
    { id: 'swap', lines: SWAP },
    { id: 'resume', lines: RESUME },
  ];
  // The numbers lead from the copied script back to the page's steps.
  return parts.map(({ id, lines }, at) => ({ id, lines: [`# ${at + 1}`, ...lines] }));
}
