/** The fill level widget's initial settings and their URL encoding. */

import { searches } from '#course/models/fill-level/metaslab-store.ts';
import type { FillSettings } from '#course/models/fill-level/model.ts';
import { fileKindNames } from '#course/models/fill-level/workload.ts';
import { flag, linkCodec, oneOf, whole } from '../../../authoring.ts';

const initial: FillSettings = {
  level: 60,
  deleted: 0,
  hasSnapshot: false,
  files: 'mixed',
  search: 'zfs',
  seed: 1,
};
/** The largest share of the data that can be deleted, in per cent. */
export const MAX_DELETED_PERCENT = 90;
/** The largest random seed, kept small so that it stays readable. */
const MAX_SEED = 9_999;

/** Returns the URL codec for the widget with this id. */
export function fillCodec(id: string) {
  return linkCodec(id, initial, {
    level: whole(0, 100),
    deleted: whole(0, MAX_DELETED_PERCENT),
    hasSnapshot: ['snapshot', flag('yes', 'no')],
    files: oneOf(fileKindNames),
    search: oneOf(searches),
    seed: whole(0, MAX_SEED),
  });
}

/** Returns the next seed, which generates another set of files of the same kind. */
export function nextSeed(seed: number): number {
  return seed >= MAX_SEED ? 1 : seed + 1;
}
