/** Adds a checksum as the first field of a widget's link, because a truncated link could hold other valid settings. */
import { fingerprintOf } from '#course/base/fingerprint.ts';
import type { Fields } from './fragment.ts';

/** Six letters and digits miss one corrupted URL in two billion. */
const LENGTH = 6;

const checksumOf = (fields: Fields): string => fingerprintOf(fields).slice(-LENGTH);

export const withoutChecksum = ({ sum: _sum, ...fields }: Fields): Fields => fields;

/** Settings without fields stay without, so that their part leaves the URL. */
export function withChecksum(given: Fields): Fields {
  const fields = withoutChecksum(given);
  return Object.keys(fields).length === 0 ? fields : { sum: checksumOf(fields), ...fields };
}

/** A link that was written by hand or by an earlier release may have no checksum. */
export const hasWrongChecksum = ({ sum, ...fields }: Fields): boolean =>
  sum !== undefined && sum !== checksumOf(fields);
