/** The builder's part of the link. */

import { isPoolName } from '../../../../course/models/pool-design/command-line.ts';
import {
  ashiftRange,
  blockOwners,
  blockSizes,
  type Design,
  ratioRange,
  versions,
} from '../../../../course/models/pool-design/design.ts';
import { tidied } from '../../../../course/models/pool-design/edit.ts';
import {
  readRack,
  readVdevs,
  writeRack,
  writeVdevs,
} from '../../../../course/models/pool-design/notation.ts';
import {
  flag,
  type LinkFields,
  linkCodec,
  numberWhere,
  oneOf,
  whole,
} from '../../../ui/controls/link-fields.ts';
import type { SettingsCodec } from '../../../ui/frame/useLinkedSettings.ts';

const FIELDS: LinkFields<Design> = {
  pool: { read: (name) => (isPoolName(name) ? name : null), write: String },
  ashift: whole(ashiftRange.minimum, ashiftRange.maximum),
  owner: ['data', oneOf(blockOwners)],
  recordBytes: ['record', oneOf(blockSizes.file)],
  volumeBlockBytes: ['volblock', oneOf(blockSizes.volume)],
  ratio: numberWhere((ratio) => ratio >= ratioRange.minimum && ratio <= ratioRange.maximum),
  version: ['zfs', oneOf(versions)],
  isForced: ['force', flag('yes', 'no')],
};

/** The codec of one builder on a page. The vdevs name places in the rack, so these two are read together. */
export function builderCodec(id: string, initial: Design): SettingsCodec<Design> {
  const others = linkCodec(id, initial, FIELDS);
  return {
    ...others,
    encode: (design) => ({
      disks: writeRack(design.rack),
      vdevs: writeVdevs(design.vdevs),
      ...others.encode(design),
    }),
    decode: (fields) => {
      const design = others.decode(fields);
      const rack = fields.disks === undefined ? initial.rack : readRack(fields.disks);
      if (!design || !rack) return null;
      const vdevs =
        fields.vdevs === undefined && rack === initial.rack
          ? initial.vdevs
          : readVdevs(fields.vdevs ?? '', rack);
      return vdevs && { ...design, rack, vdevs: tidied(vdevs) };
    },
  };
}
