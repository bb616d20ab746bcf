/** The name of each vdev role, and its rule for the pool at hand. */
import type { Purpose } from '#course/models/pool-setup/purpose.ts';
import type { Layout } from '#simulator/zfs/vdev/layout.ts';
import { toleratedFailures } from '#simulator/zfs/vdev/survival.ts';
import type { Lang } from '../../../authoring.ts';
import { setupTexts } from './texts.ts';

interface DataVdev {
  readonly layout: Layout;
  /** The number of its disks. */
  readonly count: number;
}

export const purposeName = (lang: Lang, purpose: Purpose): string => setupTexts(lang)(`purpose.${purpose}`);

export function purposeRule(
  lang: Lang,
  purpose: Exclude<Purpose, 'data'>,
  dataVdevs: readonly DataVdev[],
): string {
  const text = setupTexts(lang);
  const tolerated = Math.min(...dataVdevs.map(({ layout, count }) => toleratedFailures(layout, count)));
  const isRedundant = dataVdevs.length > 0 && tolerated > 0;
  if (purpose === 'spare') return text(isRedundant ? 'rule.spare' : 'rule.spare.unprotected');
  if (purpose !== 'special') return text(`rule.${purpose}`);
  const parity = dataVdevs.find(({ layout }) => 'parity' in layout)?.layout.type;
  return [
    isRedundant ? text('rule.special.mirror', { count: tolerated + 1 }) : text('rule.special'),
    parity
      ? text('rule.special.permanent', { type: parity === 'raidz' ? 'RAIDZ' : 'dRAID' })
      : text('rule.special.removable'),
  ].join(' ');
}
