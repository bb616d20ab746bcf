/** The legend of the pool drawing. It lists the kinds of sector shown: data, parity and padding. */
import type { JSX } from 'preact';
import { Legend, useLang } from '../../../authoring.ts';
import type { DrawnGroup } from './parts.ts';
import { drawingTexts } from './texts.ts';

export function PoolLegend({ groups }: { readonly groups: readonly DrawnGroup[] }): JSX.Element {
  const text = drawingTexts(useLang());
  const sectors = groups.flatMap(({ disks }) => disks.flatMap((disk) => disk.sectors ?? []));
  const entries = [{ swatch: 'pool-sector', label: text('data') }];
  const letters = new Set(sectors.filter(({ isParity }) => isParity).map(({ label }) => label.charAt(0)));
  if (letters.size > 0)
    entries.push({
      swatch: 'pool-sector pool-parity',
      label: `${text('parity')} (${[...letters].sort().join(', ')})`,
    });
  if (sectors.some(({ isPadding }) => isPadding))
    entries.push({ swatch: 'pool-sector pool-padding', label: text('padding') });
  return <Legend class="pool-legend" entries={entries} />;
}
