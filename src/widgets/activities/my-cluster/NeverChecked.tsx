/** The list of what is never checked. Where it stands below the verdict, most of it is folded. */
import { useState } from 'preact/hooks';
import { neverChecked } from '../../../my-cluster/sentences/never-checked.ts';
import type { ClusterTexts } from '../../../my-cluster/sentences/texts.ts';
import { usePrinting } from '../../ui/frame/usePrinting.ts';

const ALWAYS_SHOWN = 2;

export function NeverChecked({ text }: { readonly text: ClusterTexts }) {
  const [isWide] = useState(() => matchMedia('(width >= 64rem)').matches);
  const isPrinting = usePrinting();
  const labels = neverChecked(text);
  const rest = labels.slice(ALWAYS_SHOWN);
  return (
    <details class="mc-never" open={isWide || isPrinting}>
      <summary>
        <b>{text('never.title')}:</b>{' '}
        {text('more', { names: labels.slice(0, ALWAYS_SHOWN).join(', '), count: rest.length })}
      </summary>
      {rest.join('; ')}
    </details>
  );
}
