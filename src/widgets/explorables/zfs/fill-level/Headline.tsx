/** Shows the number of metaslabs that use best-fit allocation, or that the pool is full. */

import { formatPercent } from '#availability/notation/percent.ts';
import type { FillView } from '#course/models/fill-level/model.ts';
import type { Lang } from '#i18n/language.ts';
import { Status } from '../../../ui/drawings/StatusIcon.tsx';
import { fillTexts } from './texts.ts';

export function Headline({ lang, view }: { readonly lang: Lang; readonly view: FillView }) {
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
