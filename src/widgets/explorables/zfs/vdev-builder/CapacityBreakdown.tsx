/** Lists the steps of a ZFS pool's capacity calculation, each with its formula and size. */

import type { Lang } from '../../../../i18n/language.ts';
import { binaryText, decimalText } from '../../../ui/text/byte-text.ts';
import type { CapacityStep } from './capacity-steps.ts';

/** Formats a negative size with a typographic minus sign. */
function signed(bytes: number, write: (bytes: number) => string): string {
  return bytes < 0 ? `−${write(-bytes)}` : write(bytes);
}

export function CapacityBreakdown({
  lang,
  steps,
}: {
  readonly lang: Lang;
  readonly steps: readonly CapacityStep[];
}) {
  return (
    <ol class="plain-list vb-way">
      {steps.map(({ key, label, how, bytes, isResult }) => (
        <li key={key} class={isResult ? 'widget-subtitle' : undefined}>
          <span class="vb-way-what">
            {label}
            {how === '' ? null : (
              <>
                {' '}
                <span class="widget-note">{how}</span>
              </>
            )}
          </span>{' '}
          <span class="num">
            {signed(bytes, (size) => decimalText(size, lang))}{' '}
            <span class="widget-note">{signed(bytes, (size) => binaryText(size, lang))}</span>
          </span>
        </li>
      ))}
    </ol>
  );
}
