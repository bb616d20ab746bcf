/** Markdown as the body of a slide. */
import { useMemo } from 'preact/hooks';
import type { DeckImage } from './deck.ts';
import { type Fit, FittedBody } from './FittedBody.tsx';
import { renderMarkdown } from './markdown.tsx';

export interface TextOptions {
  readonly images?: readonly DeckImage[] | undefined;
  readonly onFit?: ((fit: Fit) => void) | undefined;
}

export function TextBody({ source, images, onFit }: TextOptions & { readonly source: string }) {
  const content = useMemo(() => {
    const { blocks, aside } = renderMarkdown(source, images);
    return (
      <>
        <div class="own-text">{blocks}</div>
        {aside.length > 0 ? <div class="own-aside">{aside}</div> : null}
      </>
    );
  }, [source, images]);
  return <FittedBody onFit={onFit}>{content}</FittedBody>;
}
