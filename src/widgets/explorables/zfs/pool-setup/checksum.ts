/** Adds a checksum as the first field of the ZFS tools' URLs, because a truncated URL could describe another pool. */
import { fingerprintOf } from '#course/base/fingerprint.ts';
import type { Fields, SettingsCodec } from '../../../authoring.ts';

/** Six letters and digits miss one corrupted URL in two billion. */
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
