/** Formats sizes that a widget quotes from `zfs list` or `zpool list`. */
import { nicebytes } from '#simulator/zfs/texts/nicenum.ts';

/** The size as the commands print it, in any language: `7.14T`. */
export function zfsSizeText(bytes: number): string {
  return nicebytes(Math.max(0, Math.round(bytes)));
}
