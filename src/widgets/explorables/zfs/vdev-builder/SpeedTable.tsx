/** A table of the pool's estimated performance, in multiples of one disk. */

import { formatNumber, upToDecimals } from '../../../../availability/notation/format-number.ts';
import type { Design } from '../../../../course/models/pool-design/design.ts';
import { poolSpeed, speedKinds } from '../../../../course/models/pool-design/speed.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Table } from '../../../ui/readouts/Table.tsx';
import { builderTexts } from './texts.ts';

/** Formats a speed as a multiple of one disk's, such as `about 3 disks`. */
export function diskEquivalentText(lang: Lang, disks: number): string {
  const text = builderTexts(lang);
  const count = formatNumber(disks, lang, upToDecimals(1));
  return text.plural('speedWorth', disks, { count });
}

export function SpeedTable({ lang, design }: { readonly lang: Lang; readonly design: Design }) {
  const text = builderTexts(lang);
  const speed = poolSpeed(design);
  const hasParity = design.vdevs.some(({ layout }) => 'parity' in layout);
  return (
    <>
      <Table class="vb-failures" caption={text('speedCaption')}>
        {speedKinds.map((kind) => (
          <tr key={kind}>
            <th scope="row">{text(`speed.${kind}`)}</th>
            <td>{diskEquivalentText(lang, speed[kind])}</td>
          </tr>
        ))}
      </Table>
      <p class="widget-note">
        {text('speedNote')} {hasParity ? text('speedParity') : null}
      </p>
    </>
  );
}
