/** Encodes the pool planner's request in the URL, with vdevs as `mirror.2.hdd4~cache.stripe.1.ssd960`. */

import { ashiftRange, versions } from '../../../../course/models/pool-design/design.ts';
import { vdevKinds } from '../../../../course/models/pool-design/edit.ts';
import { isAuxiliary, isData, purposes } from '../../../../course/models/pool-design/purpose.ts';
import type { VdevRow } from '../../../../course/models/pool-design/rows.ts';
import { limits, type PlanRequest } from '../../../../course/models/pool-planner/plan-request.ts';
import {
  type Format,
  linkCodec,
  list,
  oneOf,
  optional,
  row,
  whole,
} from '../../../ui/controls/link-fields.ts';
import type { SettingsCodec } from '../../../ui/frame/useLinkedSettings.ts';
import { placesFormat, sizesFormat } from '../pool-setup/row-formats.ts';

const disks = { count: whole(1, limits.disks), sizes: sizesFormat };
const dataRow = row('.', { kind: oneOf(vdevKinds), ...disks });
const otherRow = row('.', { purpose: oneOf(purposes.slice(1)), kind: oneOf(['stripe', 'mirror']), ...disks });
const vdevRow: Format<VdevRow> = {
  read(text) {
    const other = otherRow.read(text);
    return other && isAuxiliary(other) && other.kind !== 'stripe' ? null : (other ?? dataRow.read(text));
  },
  write: (vdev) => (isData(vdev) ? '' : `${vdev.purpose}.`) + dataRow.write(vdev),
};
const vdevs = list(vdevRow, '~', limits.disks);

/** Returns the URL codec for the planner with this id. */
export function planRequestCodec(id: string, initial: PlanRequest): SettingsCodec<PlanRequest> {
  return linkCodec(
    id,
    initial,
    {
      start: vdevs,
      wanted: vdevs,
      free: list(row('.', disks), '~', limits.disks),
      version: ['zfs', oneOf(versions)],
      used: whole(0, limits.used),
      ashift: optional(whole(ashiftRange.minimum, ashiftRange.maximum)),
      places: placesFormat,
    },
    { defaults: { ...initial, places: undefined } },
  );
}
