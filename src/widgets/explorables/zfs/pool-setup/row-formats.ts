/** URL field formats shared by the pool planner and the removal check. */
import { maxRackSlots } from '../../../../course/models/pool-design/design.ts';
import { diskBytes, diskToken } from '../../../../course/models/pool-design/notation.ts';
import { type Format, list, optional, whole } from '../../../ui/controls/link-fields.ts';

const sizeList = list({ read: (word) => diskBytes(word) || null, write: diskToken }, '_', maxRackSlots);
const placeList = list(whole(0, maxRackSlots - 1), '.', maxRackSlots);

/**
 * The format of a vdev's or disk group's sizes: a catalogue name such as `hdd4`, or a list such as
 * `hdd4_6000000000000` for mixed sizes.
 */
export const sizesFormat: Format<readonly number[]> = {
  ...sizeList,
  read: (text) => (text === '' ? null : sizeList.read(text)),
};

/** The format of the disks' rack slot numbers, separated by dots. */
export const placesFormat: Format<readonly number[] | undefined> = optional({
  read: placeList.read,
  write: (places = []) => placeList.write(places),
});
