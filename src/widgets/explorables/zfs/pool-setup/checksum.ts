/**
 * The checksum in the links of the ZFS tools. Many of their fields are still valid when cut short, and then describe
 * another pool. The checksum is the first field, so that a cut cannot remove it, and covers all others.
 */
import { fingerprintOf } from '#course/base/fingerprint.ts';
import type { Fields, SettingsCodec } from '../../../authoring.ts';

/** Six letters and digits miss one damaged link in two billion. */
const LENGTH = 6;

const checksumOf = (fields: Fields): string => fingerprintOf(fields).slice(-LENGTH);

export const withChecksum = (fields: Fields): Fields => ({ sum: checksumOf(fields), ...fields });

/** A link that was written by hand or by a release up to 1.1.0 has no checksum. */
export const hasWrongChecksum = ({ sum, ...fields }: Fields): boolean =>
  sum !== undefined && sum !== checksumOf(fields);

export const checksummed = <Settings>(codec: SettingsCodec<Settings>): SettingsCodec<Settings> => ({
  ...codec,
  encode: (settings) => withChecksum(codec.encode(settings)),
  decode: (fields) => (hasWrongChecksum(fields) ? null : codec.decode(fields)),
});
