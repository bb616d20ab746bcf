/** Encodes the removal check's settings in the URL, with vdevs as `data.mirror.2.12~log.stripe.1.12`. */

import { ashiftRange, versions } from '../../../../course/models/pool-design/design.ts';
import { purposes } from '../../../../course/models/pool-design/purpose.ts';
import { diskCount, KINDS_WITHOUT_DRAID } from '../../../../course/models/pool-design/rows.ts';
import {
  type CaseRow,
  limits,
  type RemoveCase,
  troubles,
} from '../../../../course/models/remove-check/case.ts';
import {
  anyText,
  type Format,
  linkCodec,
  list,
  oneOf,
  row,
  whole,
} from '../../../ui/controls/link-fields.ts';
import type { SettingsCodec } from '../../../ui/frame/useLinkedSettings.ts';
import { placesFormat, sizesFormat } from '../pool-setup/row-formats.ts';

const columns = row<CaseRow>('.', {
  purpose: oneOf(purposes),
  kind: oneOf(KINDS_WITHOUT_DRAID),
  count: whole(1, limits.disks),
  ashift: whole(ashiftRange.minimum, ashiftRange.maximum),
  sizes: sizesFormat,
});

/** The URL format of one vdev. The disk size is omitted if it is the default of 960 GB. */
const vdev: Format<CaseRow> = {
  read: (text) => columns.read(text) ?? columns.read(`${text}.ssd960`),
  write: (value) => columns.write(value).replace(/\.ssd960$/, ''),
};

/** Returns the URL codec for the widget with this id. */
export function removeCodec(id: string, initial: RemoveCase): SettingsCodec<RemoveCase> {
  return linkCodec(
    id,
    initial,
    {
      rows: list(vdev, '~', limits.disks),
      version: ['zfs', oneOf(versions)],
      trouble: oneOf(troubles),
      used: whole(0, limits.used),
      chosen: ['vdev', anyText],
      places: placesFormat,
    },
    {
      defaults: { ...initial, places: undefined },
      check: (read) => (diskCount(read.rows) <= limits.disks ? read : null),
    },
  );
}
