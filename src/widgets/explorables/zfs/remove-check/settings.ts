/** The widget's part of the link: rows as `data.mirror.2.12~log.stripe.1.12`. */

import { versions } from '../../../../course/models/pool-design/design.ts';
import {
  limits,
  purposes,
  type RemoveCase,
  rowKinds,
  troubles,
} from '../../../../course/models/remove-check/case.ts';
import { anyText, linkCodec, list, oneOf, row, whole } from '../../../ui/controls/link-fields.ts';

const vdev = row('.', {
  purpose: oneOf(purposes),
  kind: oneOf(rowKinds),
  count: whole(1, limits.count),
  ashift: oneOf([9, 12]),
});

/** The codec of one such widget on a page. */
export function removeCodec(id: string, initial: RemoveCase) {
  return linkCodec(id, initial, {
    rows: list(vdev, '~', limits.rows),
    version: ['zfs', oneOf(versions)],
    trouble: oneOf(troubles),
    used: whole(0, limits.used),
    chosen: ['vdev', anyText],
  });
}
