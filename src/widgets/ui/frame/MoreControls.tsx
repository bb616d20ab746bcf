/** Controls that a widget's opening question does not need. They are collapsed only in a lesson. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

interface Props {
  readonly id: string;
  readonly label: string;
  /** Starts expanded, because a link may have set a control that would otherwise affect the result unseen. */
  readonly isFromLink: boolean;
  readonly children: ComponentChildren;
}

export function MoreControls({ id, label, isFromLink, children }: Props) {
  const [choice, setChoice] = useState<boolean>();
  const isOpen = choice ?? isFromLink;
  return (
    <div class="widget-more" data-open={isOpen}>
      <button type="button" aria-expanded={isOpen} aria-controls={id} onClick={() => setChoice(!isOpen)}>
        {label}
      </button>
      <div id={id} class="widget-more-body">
        {children}
      </div>
    </div>
  );
}
