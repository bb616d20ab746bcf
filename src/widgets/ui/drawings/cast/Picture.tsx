import type { ComponentChildren } from 'preact';
import '../tones.css';
import './cast.css';

/** The size of all letters in a picture, and the smallest that is legible on a phone. */
export const FONT_SIZE = 14;

interface Props {
  readonly width: number;
  readonly height: number;
  /** What a screen reader says. Without it, the picture is hidden from one. */
  readonly description?: string | undefined;
  readonly children: ComponentChildren;
}

/** The SVG in which the parts of the cast are drawn. It fills its parent's width. */
export function Picture({ width, height, description, children }: Props) {
  return (
    <svg
      class="cast"
      viewBox={`0 0 ${width} ${height}`}
      font-size={FONT_SIZE}
      role="img"
      aria-label={description}
      aria-hidden={description === undefined || undefined}
    >
      {/* Firefox exposes the texts inside an image, and a ticking one makes Orca drop the figure's result. */}
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: an SVG group cannot take the focus. */}
      <g aria-hidden="true">{children}</g>
    </svg>
  );
}
