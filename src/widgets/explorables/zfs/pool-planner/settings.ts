/** Encodes the pool planner's request in the URL, with vdevs as `mirror.2.hdd4~stripe.1.hdd4`. */

import { ashiftRange, versions } from '../../../../course/models/pool-design/design.ts';
import { vdevKinds } from '../../../../course/models/pool-design/edit.ts';
import { limits, type PlanRequest } from '../../../../course/models/pool-planner/plan-request.ts';
import { linkCodec, list, oneOf, optional, row, whole } from '../../../ui/controls/link-fields.ts';
import type { SettingsCodec } from '../../../ui/frame/useLinkedSettings.ts';
import { placesFormat, sizesFormat } from '../pool-setup/row-formats.ts';

const disks = { count: whole(1, limits.disks), sizes: sizesFormat };
const vdevs = list(row('.', { kind: oneOf(vdevKinds), ...disks }), '~', limits.disks);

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
