/** Formats the capacity calculator's labels: vdev names as in `zpool status`, counts and shares. */
import { formatNumber, upToDecimals } from '#availability/notation/format-number.ts';
import { type Design, vdevKeyword } from '#course/models/pool-setup/design.ts';
import { type Lang, narrowNoBreakSpace } from '../../../authoring.ts';
import { capacityTexts } from './texts.ts';

/**
 * Returns a name such as `raidz2-0` or `special mirror-1`. The index counts top-level vdevs, of which a stripe has one
 * per disk.
 */
export function vdevName(lang: Lang, { vdevs }: Pick<Design, 'vdevs'>, group: number): string {
  const vdev = vdevs[group];
  const keyword = vdev && vdevKeyword(vdev);
  if (keyword === undefined)
    return vdev?.purpose ?? capacityTexts(lang).plural('stripeOf', vdev?.disks.length ?? 0);
  const topLevelIndex = vdevs
    .slice(0, group)
    .reduce((sum, { layout, disks }) => sum + (layout.type === 'disk' ? disks.length : 1), 0);
  return `${vdev?.purpose ?? ''} ${keyword}-${topLevelIndex}`.trimStart();
}

/** Formats read and write performance in multiples of one disk: `8× / 4×`. */
export function speedText(lang: Lang, read: number, write: number): string {
  return [read, write].map((disks) => `${formatNumber(disks, lang, upToDecimals(1))}×`).join(' / ');
}

export function toleratesText(lang: Lang, count: number): string {
  const text = capacityTexts(lang);
  if (count === 0) return text('tolerates.none');
  return text.plural('tolerates', count);
}

export function mayFailText(lang: Lang, count: number): string {
  return count === 0 ? capacityTexts(lang)('mayFail.none') : capacityTexts(lang).plural('mayFail', count);
}

export function percentText(lang: Lang, share: number, decimals = 1): string {
  return `${formatNumber(share * 100, lang, upToDecimals(decimals))}${narrowNoBreakSpace}%`;
}

/** Formats a probability or share with one decimal, without ever rounding it to 0 % or 100 %. */
export function shareText(lang: Lang, share: number): string {
  if (share > 0 && share < SMALLEST_SHOWN_SHARE) return `< ${percentText(lang, SMALLEST_SHOWN_SHARE)}`;
  return share < 1 && share > 1 - SMALLEST_SHOWN_SHARE
    ? `> ${percentText(lang, 1 - SMALLEST_SHOWN_SHARE)}`
    : percentText(lang, share);
}

const SMALLEST_SHOWN_SHARE = 0.001;

export function failuresText(lang: Lang, { guaranteed, best }: { guaranteed: number; best: number }): string {
  return guaranteed === best ? String(best) : capacityTexts(lang)('survivesBoth', { guaranteed, best });
}
