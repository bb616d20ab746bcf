/** Lists the steps of a ZFS pool's capacity calculation, each with its formula and size. */

import { binaryText, decimalText, useLang } from '../../../authoring.ts';
import type { CapacityStep } from './capacity-steps.ts';

/** Formats a total, or a change with its typographic sign. */
function signed(bytes: number, isTotal: boolean, write: (bytes: number) => string): string {
  return isTotal ? write(bytes) : `${bytes < 0 ? '−' : '+'}${write(Math.abs(bytes))}`;
}

export function CapacityBreakdown({ steps }: { readonly steps: readonly CapacityStep[] }) {
  const lang = useLang();
  return (
    <ol class="plain-list vb-way">
      {steps.map(({ key, label, how, bytes, isTotal }) => (
        <li key={key} class={isTotal ? 'widget-subtitle' : undefined}>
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
            {signed(bytes, isTotal, (size) => decimalText(size, lang))}{' '}
            <span class="widget-note">{signed(bytes, isTotal, (size) => binaryText(size, lang))}</span>
          </span>
        </li>
      ))}
    </ol>
  );
}
