/**
 * A placeholder shown instead of a widget whose saved work is open in another browser tab. Its button takes the work
 * over in this tab.
 */
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import de from '#content/i18n/ownership.de.json' with { type: 'json' };
import en from '#content/i18n/ownership.en.json' with { type: 'json' };
import { textsFor } from '#i18n/texts.ts';
import { useLang } from './lang.ts';
import './continue-here.css';
import type { Ownership } from '../progress/ownership.ts';

interface Props {
  /** The id of the widget's element, which gets the focus when it reappears. */
  readonly id: string;
  readonly ownership: Ownership;
}

function focusWidget(id: string): void {
  const widget = document.getElementById(id);
  widget?.setAttribute('tabindex', '-1');
  if (document.activeElement === document.body) widget?.focus({ preventScroll: true });
}

export function ContinueHere({ id, ownership }: Props) {
  const text = textsFor(useLang(), { de, en });
  const messageId = useId();
  const button = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => {
    // The focused control has disappeared, so focus the button, but only if it is in view: a reader elsewhere in the
    // lesson keeps their place.
    const top = button.current?.getBoundingClientRect().top ?? -1;
    if (top >= 0 && top < innerHeight && document.activeElement === document.body)
      button.current?.focus({ preventScroll: true });
  }, []);
  const takeOver = () => {
    ownership.takeOver();
    setTimeout(() => focusWidget(id));
  };
  return (
    <div class="continue-here not-content">
      <p id={messageId} role="status">
        {text(ownership.state.value === 'outdated' ? 'outdated' : 'elsewhere')}
      </p>
      <button
        type="button"
        class="button button-primary"
        ref={button}
        aria-describedby={messageId}
        onClick={takeOver}
      >
        {text('takeOver')}
      </button>
    </div>
  );
}
