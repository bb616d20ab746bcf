/** A picture of the cast that does not move. It stands on a live figure's card, and has the same two layouts. */
import type { ComponentChildren } from 'preact';
import { Picture } from '#widgets/ui/drawings/cast/Picture.tsx';
import { type Layout, WIDTHS } from '#widgets/ui/live-figure/figure.ts';
import '#widgets/ui/live-figure/live-figure.css';
import './figure-view.css';

const LAYOUTS: readonly Layout[] = ['wide', 'narrow'];

interface Props {
  readonly heights: Readonly<Record<Layout, number>>;
  /** Says what the picture shows to those who do not see it. */
  readonly description: string;
  readonly draw: (layout: Layout) => ComponentChildren;
}

/** Holds both layouts, and the style sheet shows the one that fits the card. */
export function BothLayouts({ heights, description, draw }: Props) {
  return (
    <div class="live-stages">
      {LAYOUTS.map((layout) => (
        <div key={layout} class="live-stage" data-figure-layout={layout}>
          <Picture width={WIDTHS[layout]} height={heights[layout]} description={description}>
            {draw(layout)}
          </Picture>
        </div>
      ))}
    </div>
  );
}

export function Still(props: Props) {
  return (
    <div class="live-card" data-pagefind-ignore>
      <BothLayouts {...props} />
    </div>
  );
}
