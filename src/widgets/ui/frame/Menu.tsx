/** A button that opens a list of buttons, links and fields. */
import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { Popup } from './Popup.tsx';

interface Props {
  /** The button's content. */
  readonly label: ComponentChildren;
  /** The button's accessible name, needed if the label is only an icon. */
  readonly name?: string;
  readonly class?: string;
  /** Renders the menu's content. `close` closes the menu and returns the focus to the button. */
  readonly children: (close: () => void) => ComponentChildren;
}

export function Menu({ label, name, class: className, children }: Props) {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const close = (): void => {
    setOpen(false);
    button.current?.focus();
  };
  return (
    <div class={className}>
      <button
        type="button"
        class="button button-quiet"
        ref={button}
        aria-label={name}
        title={name}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {label}
      </button>
      {isOpen && button.current ? (
        <Popup anchor={button.current} onClose={() => setOpen(false)}>
          {children(close)}
        </Popup>
      ) : null}
    </div>
  );
}
