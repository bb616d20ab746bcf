/** A section of a widget that starts collapsed. */
import type { ComponentChildren } from 'preact';

interface Props {
  readonly title: string;
  /**
   * A note beside the title that lists the current values, so that the reader sees which settings apply while the
   * section is collapsed.
   */
  readonly note?: string;
  /** Expands the section. The reader can still collapse it. */
  readonly isOpen?: boolean;
  readonly onToggle?: () => void;
  readonly children: ComponentChildren;
}

export function Disclosure({ title, note, isOpen, onToggle, children }: Props) {
  return (
    <details class="widget-fold" open={isOpen} onToggle={onToggle}>
      <summary>
        {title} {note ? <small>{note}</small> : null}
      </summary>
      <div class="widget-fold-body">{children}</div>
    </details>
  );
}
