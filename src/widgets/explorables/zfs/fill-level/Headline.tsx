/** Shows the number of metaslabs that use best-fit allocation, or that the pool is full. */

import { formatPercent } from '#availability/notation/percent.ts';
import type { FillView } from '#course/models/fill-level/model.ts';
import { Status, useLang } from '../../../authoring.ts';
import { fillTexts } from './texts.ts';

export function Headline({ view }: { readonly view: FillView }) {
  const lang = useLang();
  const text = fillTexts(lang);
  if (view.isFull)
    return (
      <p class="fl-headline">
        <Status tone="failed">{text('full')}</Status>
      </p>
    );
  const all = view.metaslabs.length;
  const share = formatPercent(view.bySize / all, lang, 0);
  return <p class="fl-headline">{text('bySize', { count: view.bySize, all, share })}</p>;
}
