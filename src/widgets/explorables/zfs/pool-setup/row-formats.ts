/** The parts of a link that the planner and the removal check share. */
import { maxRackSlots } from '../../../../course/models/pool-design/design.ts';
import { diskBytes, diskToken } from '../../../../course/models/pool-design/notation.ts';
import { type Format, list, optional, whole } from '../../../ui/controls/link-fields.ts';

const sizeList = list({ read: (word) => diskBytes(word) || null, write: diskToken }, '_', maxRackSlots);
const placeList = list(whole(0, maxRackSlots - 1), '.', maxRackSlots);

/** `hdd4`, or `hdd4_6000000000000` for mixed sizes. */
export const sizesFormat: Format<readonly number[]> = {
  ...sizeList,
  read: (text) => (text === '' ? null : sizeList.read(text)),
};

export const placesFormat: Format<readonly number[] | undefined> = optional({
  read: placeList.read,
  write: (places = []) => placeList.write(places),
});
