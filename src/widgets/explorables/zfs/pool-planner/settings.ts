/** The widget's part of the link: rows as `mirror.2.hdd4~stripe.1.hdd4`. */

import { catalogueDisks, versions } from '../../../../course/models/pool-design/design.ts';
import { vdevKinds } from '../../../../course/models/pool-design/edit.ts';
import { type Journey, limits } from '../../../../course/models/pool-planner/journey.ts';
import { linkCodec, list, oneOf, row, whole } from '../../../ui/controls/link-fields.ts';

const disks = { count: whole(1, limits.disksPerRow), disk: oneOf(catalogueDisks) };
const vdevs = list(row('.', { kind: oneOf(vdevKinds), ...disks }), '~', limits.rows);

/** The codec of one such widget on a page. */
export function journeyCodec(id: string, initial: Journey) {
  return linkCodec(id, initial, {
    start: vdevs,
    wanted: vdevs,
    free: list(row('.', disks), '~', limits.rows),
    version: ['zfs', oneOf(versions)],
    used: whole(0, limits.used),
  });
}
