/** A preview of the selected slide, with warnings about text that does not fit and Markdown problems. */
import { useMemo, useState } from 'preact/hooks';
import { announced } from '../../widgets/ui/announce/announced.ts';
import type { DeckSlide } from '../custom/deck.ts';
import type { Fit } from '../custom/FittedBody.tsx';
import { renderMarkdown } from '../custom/markdown.tsx';
import type { Props } from './context.ts';
import { SlidePicture } from './SlideList.tsx';

const TARGET_LENGTH = 80;

export function Preview({ editing, slide }: Props & { readonly slide: DeckSlide }) {
  const { text, deck } = editing;
  const [fit, setFit] = useState<Fit>('good');
  const body = 'body' in slide ? slide.body : '';
  const { issues } = useMemo(() => renderMarkdown(body, deck.images), [body, deck.images]);
  const warnings = new Set([
    ...(fit === 'good' ? [] : [text(`warning.${fit}`)]),
    ...issues.map(({ issue, target }) =>
      text(`warning.${issue}`, { target: target.slice(0, TARGET_LENGTH) }),
    ),
  ]);
  return (
    <div class="builder-preview">
      <SlidePicture editing={editing} slide={slide} onFit={setFit} />
      <div role="status" {...announced}>
        {[...warnings].map((warning) => (
          <p key={warning} class="builder-notice">
            {warning}
          </p>
        ))}
      </div>
    </div>
  );
}
