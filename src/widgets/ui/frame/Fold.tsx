/** A section of a widget that starts collapsed. */
import type { ComponentChildren } from 'preact';

interface Props {
  readonly title: string;
  /** Current values, so that a collapsed setting never affects the result unseen. */
  readonly note?: string;
  readonly children: ComponentChildren;
}

export function Fold({ title, note, children }: Props) {
  return (
    <details class="widget-fold">
      <summary>
        {title} {note ? <small>{note}</small> : null}
      </summary>
      <div class="widget-fold-body">{children}</div>
    </details>
  );
}
