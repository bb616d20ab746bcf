/**
 * A section for the controls that the reader does not need to answer a widget's initial question. It is collapsed
 * only in a lesson, and not where the reader has already chosen a figure's "More controls".
 */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

interface Props {
  readonly id: string;
  readonly label: string;
  /**
   * Whether the settings came from a link. The section then starts expanded, so that the reader sees every control
   * that the link may have set.
   */
  readonly isFromLink: boolean;
  readonly children: ComponentChildren;
}

export function MoreControls({ id, label, isFromLink, children }: Props) {
  const [choice, setChoice] = useState<boolean>();
  const isOpen = choice ?? isFromLink;
  const section = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (section.current?.closest('.live-more')) setChoice(true);
  }, []);
  return (
    <div ref={section} class="widget-more" data-open={isOpen}>
      <button type="button" aria-expanded={isOpen} aria-controls={id} onClick={() => setChoice(!isOpen)}>
        {label}
      </button>
      <div id={id} class="widget-more-body">
        {children}
      </div>
    </div>
  );
}
