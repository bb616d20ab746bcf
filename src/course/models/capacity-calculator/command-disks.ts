/** Maps the device names in a `zpool create` command to the slots of a design's disks. */
import { matchesGlob } from '#shell/language/patterns.ts';
import { diskName } from '#simulator/hardware/disk-name.ts';
import { type Design, maxRackSlots, unassignedSlots } from '../pool-setup/design.ts';

/**
 * Matches device names from a real machine. A mistyped keyword does not match and stays an error.
 */
const FOREIGN =
  /^(?:\/.|(?:disk|mapper)\/.|(?:ata|scsi|wwn|nvme|usb|virtio|pci|dm)-.|nvme\d+n\d|(?:x?vd|hd)[a-z]+\d*$|sd[a-z]+\d+$|(?:a?da|loop|disk)\d|c\d+t\w+d\d)/;
const WILDCARD = /[*?]/;
const SLOTS = [...Array(maxRackSlots).keys()];
const SLOT_OF_NAME = new Map(SLOTS.map((slot) => [diskName(slot), slot]));

function shortName(device: string): string {
  return device.replace(/^\/dev\//, '');
}

export function isForeignDisk(device: string): boolean {
  return FOREIGN.test(shortName(device)) && !WILDCARD.test(device);
}

/** Expands `sd*` and `sd?` against the rack. A pattern without a match stays as it is. */
export function expandWildcard(word: string, { rack }: Design): readonly string[] {
  if (!WILDCARD.test(word)) return [word];
  const matches = unassignedSlots({ rack, vdevs: [] })
    .map(diskName)
    .filter((name) => matchesGlob(shortName(word), name));
  return matches.length > 0 ? matches : [word];
}

/** The slot of each device. A foreign name gets the next slot that the command does not name itself. */
export function assignDisks(words: readonly string[]): ReadonlyMap<string, number | undefined> {
  const named = words.map((word) => SLOT_OF_NAME.get(shortName(word)));
  const free = SLOTS.filter((place) => !named.includes(place));
  const identity = (word: string) => shortName(word).replace(/^disk\/by-id\//, '');
  const foreign = [...new Set(words.filter(isForeignDisk).map(identity))];
  return new Map(words.map((word, index) => [word, named[index] ?? free[foreign.indexOf(identity(word))]]));
}
