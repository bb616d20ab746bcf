/** Describes disks and pools in words. */
import { isData, purposeOf } from '#course/models/pool-setup/purpose.ts';
import { groupRows } from '#course/models/pool-setup/row-groups.ts';
import { equalRuns, sizesOf, toRows } from '#course/models/pool-setup/rows.ts';
import type { PoolSetup } from '#course/models/pool-setup/setup.ts';
import type { Lang } from '../../../authoring.ts';
import { diskSizeText } from '../pool-drawing/texts.ts';
import { purposeName } from '../pool-setup/purpose-text.ts';
import { setupTexts } from '../pool-setup/texts.ts';
import { toolTexts } from './texts.ts';

/** Such as `2 × 4 TB + 1 × 8 TB`. */
const disksText = (lang: Lang, sizes: readonly number[]): string =>
  equalRuns(sizes)
    .map(({ count, sizes: [bytes = 0] }) => `${count}\u00a0×\u00a0${diskSizeText(lang, bytes)}`)
    .join(' + ');

/** What the reader must buy for a change, which is nothing if the free disks will do. */
export const buyText = (lang: Lang, bought: readonly number[]): string =>
  bought.length > 0
    ? toolTexts(lang)('buy', { disks: disksText(lang, bought) })
    : toolTexts(lang)('buyNothing');

/** Such as `2 × mirror (2 × 4 TB), Log: 1 × 960 GB`. Disks of unknown size are only counted. */
export function poolText(lang: Lang, setup: PoolSetup): string {
  return groupRows(toRows(setup).vdevs)
    .map(({ row, repeat }) => {
      const sizes = sizesOf(row);
      const disks = sizes.includes(0) ? toolTexts(lang).plural('disks', row.count) : disksText(lang, sizes);
      const role = isData(row) ? '' : `${purposeName(lang, purposeOf(row))}: `;
      if (row.kind === 'stripe') return `${role}${disks}${role ? '' : ` (${toolTexts(lang)('single')})`}`;
      return `${role}${repeat > 1 ? `${repeat}\u00a0×\u00a0` : ''}${setupTexts(lang)(`kind.${row.kind}`)} (${disks})`;
    })
    .join(', ');
}
