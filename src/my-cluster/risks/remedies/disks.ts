/** The fix that moves a guest's stray disks to the storage of its other disks. */
import type { Guest } from '../../inventory.ts';
import { isHelperDisk, type StrayDisks, strayDisksOf } from '../disks.ts';
import { indexCluster } from '../finding.ts';
import {
  addCommands,
  changeGuests,
  FILL_LIMIT_PERCENT,
  guestsOf,
  type Note,
  nameOrPlaceholder,
  onlyWhen,
  type Plan,
  sh,
} from './plan.ts';
import { isBefore } from './release.ts';

function gibOf({ disks }: StrayDisks): number {
  return disks.reduce((sum, { gib = Number.NaN }) => sum + gib, 0);
}

/** Says why the disks are not known to fit next to the `bookedGib` of earlier moves. */
function shortageOf(guest: Guest, strays: StrayDisks, bookedGib: number): Note['code'] | undefined {
  const { target, disks } = strays;
  const isZfs = target.kind === 'zfs';
  // On ZFS, the replicas grow too, and a volume's snapshot can take its size once more.
  const nodes = [guest.node, ...(isZfs ? guest.replicas.map(({ node }) => node) : [])];
  const neededMib = 1024 * (bookedGib + gibOf(strays)) * (isZfs ? 2 : 1);
  const percents = nodes.map((node) => {
    const { totalMib = Number.NaN, freeMib = 0 } = target.usage?.find((each) => each.node === node) ?? {};
    return (100 * (totalMib - freeMib + neededMib)) / totalMib;
  });
  if (percents.some((percent) => percent >= FILL_LIMIT_PERCENT)) return 'moveNoRoom';
  return percents.some(Number.isNaN) && !disks.every(isHelperDisk) ? 'moveRoomUnknown' : undefined;
}

function addMoveCommands(plan: Plan, guest: Guest, { target, disks }: StrayDisks): void {
  const { id, type, node, isHa, isStopped } = guest;
  const tool = type === 'vm' ? 'qm' : 'pct';
  const isOld = plan.fixed.inventory.nodes.some((each) => each.name === node && isBefore(each, 7, 1));
  const verb = `move${isOld ? '_' : '-'}${type === 'vm' ? 'disk' : 'volume'}`;
  const storage = nameOrPlaceholder(plan, target.id);
  const moves = disks.map(({ key }) => `${tool} ${verb} ${sh`${id} ${key} ${storage}`} --delete 1`);
  if (isStopped || (type === 'vm' && !disks.some(isHelperDisk))) {
    onlyWhen(plan, 'backedUp', () => addCommands(plan, node, ...moves));
    return;
  }
  const [stop, start] = isHa
    ? [`ha-manager set ${type}:${id} --state stopped`, `ha-manager set ${type}:${id} --state started`]
    : [`${tool} shutdown ${id}`, `${tool} start ${id}`];
  onlyWhen(plan, 'backedUp', () => onlyWhen(plan, 'mayStop', () => addCommands(plan, node, stop)));
  onlyWhen(plan, 'stopped', () => addCommands(plan, node, ...moves, start));
}

function afterMove({ storages, unsharedDisks, diskSizes }: Guest, strays: StrayDisks): Partial<Guest> {
  const { target, disks } = strays;
  const isKept = (id: string) => !disks.some(({ storage }) => storage === id);
  return {
    storages: storages.filter(isKept),
    unsharedDisks: unsharedDisks?.filter(({ storage }) => isKept(storage)),
    diskSizes: diskSizes
      ?.filter(({ storage }) => isKept(storage))
      .map((each) => (each.storage === target.id ? { ...each, gib: each.gib + gibOf(strays) } : each)),
  };
}

export function moveStrayDisks(plan: Plan): void {
  const lookup = indexCluster(plan.fixed);
  const bookedGib = new Map<string, number>();
  for (const guest of guestsOf(plan)) {
    const strays = strayDisksOf(lookup, guest);
    if (!strays) continue;
    const booked = bookedGib.get(strays.target.id) ?? 0;
    const code = shortageOf(guest, strays, booked);
    if (code) {
      plan.notes.push({ code, guest: guest.id, name: strays.target.id });
      continue;
    }
    bookedGib.set(strays.target.id, booked + gibOf(strays));
    addMoveCommands(plan, guest, strays);
    changeGuests(plan, [guest], () => afterMove(guest, strays));
  }
}
