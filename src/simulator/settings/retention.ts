/** The option `prune-backups` of storages and backups. */
import { readProperties } from './property-string.ts';
import { each, integer, OFF, propertyString } from './schemas.ts';
import { isOn } from './values.ts';

const COUNTS = 'keep-last keep-hourly keep-daily keep-weekly keep-monthly keep-yearly';

export const PRUNE_BACKUPS = {
  ...propertyString({ 'keep-all': OFF, ...each(COUNTS, integer(0)) }),
  verify(text: string): string | undefined {
    const { 'keep-all': all, ...counts } = readProperties(text);
    const hasCount = Object.values(counts).some((count) => Number(count) > 0);
    return isOn(all) && hasCount ? 'keep-all cannot be set together with other options.' : undefined;
  },
};
