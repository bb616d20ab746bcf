/** The link formats of the rows in the pool tool's forms. */
import { maxRackSlots } from '#course/models/pool-setup/design.ts';
import { vdevKinds } from '#course/models/pool-setup/edit.ts';
import { diskBytes, diskToken } from '#course/models/pool-setup/notation.ts';
import { allowsLayout, isData, purposes } from '#course/models/pool-setup/purpose.ts';
import { layoutOfRow, type VdevRow } from '#course/models/pool-setup/rows.ts';
import { type Format, ifSet, list, oneOf, row, whole } from '../../../authoring.ts';

export const sizeFormat: Format<number> = { read: (word) => diskBytes(word) || null, write: diskToken };
const sizeList = list(sizeFormat, '_', maxRackSlots);
const placeList = list(whole(0, maxRackSlots - 1), '.', maxRackSlots);

/** A number of disks and their sizes: a catalogue name such as `hdd4`, or a list such as `hdd4_6000000000000`. */
export const diskColumns = {
  count: whole(1, maxRackSlots),
  sizes: { ...sizeList, read: (text: string) => (text === '' ? null : sizeList.read(text)) },
};

/** The format of the disks' rack slot numbers, separated by dots. */
export const placesFormat = ifSet(placeList);

const dataRow = row('.', { kind: oneOf(vdevKinds), ...diskColumns });
const draidRow = row('.', {
  kind: oneOf(vdevKinds),
  ...diskColumns,
  draid: row('_', { data: whole(1, maxRackSlots), spares: whole(0, maxRackSlots) }),
});
const otherRow = row('.', { purpose: oneOf(purposes.slice(1)), kind: oneOf(vdevKinds), ...diskColumns });

/** Vdevs as `mirror.2.hdd4~cache.stripe.1.ssd960`. A dRAID can add its data disks and spares: `draid2.8.hdd4.4_1`. */
export const vdevsFormat = list<VdevRow>(
  {
    read(text) {
      const other = otherRow.read(text);
      if (other && !allowsLayout(other.purpose, layoutOfRow(other))) return null;
      return other ?? dataRow.read(text) ?? draidRow.read(text);
    },
    write({ draid, ...vdev }) {
      if (!isData(vdev)) return `${vdev.purpose}.${dataRow.write(vdev)}`;
      return draid ? draidRow.write({ ...vdev, draid }) : dataRow.write(vdev);
    },
  },
  '~',
  maxRackSlots,
);
