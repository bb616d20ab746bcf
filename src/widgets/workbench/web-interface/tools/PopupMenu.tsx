/** The entries of a drop-down button, or a context menu. */
import { Fragment, type RefObject } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { Button } from '../buttons.ts';
import { useControls } from '../controls.ts';
import { moveFocus } from '../list-keys.ts';
import { type Anchor, positionPopup } from './position.ts';
import { ToolButton } from './ToolButton.tsx';

interface Props {
  readonly label: string;
  readonly groups: readonly (readonly Button[])[];
  /** The element that gets the focus back when the menu closes. */
  readonly opener: RefObject<HTMLElement>;
  /** The position to open at, if not at the opener. */
  readonly anchor?: Anchor | undefined;
  readonly onClose: (click?: UIEvent) => void;
}

export function PopupMenu({ label, groups, opener, anchor, onClose }: Props) {
  const { takesFocus } = useControls();
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const menu = ref.current;
    const at = anchor ?? opener.current?.getBoundingClientRect();
    if (!menu || !at) return;
    positionPopup(menu, at);
    const first = menu.querySelector<HTMLElement>('[aria-disabled="false"]') ?? menu.querySelector('button');
    if (takesFocus) first?.focus({ preventScroll: true });
  }, [anchor]);
  useEffect(() => {
    const closeFromOutside = (event: PointerEvent) => {
      const { target } = event;
      if (!(target instanceof Element) || ref.current?.contains(target)) return;
      const isToggle = target.closest('[aria-haspopup][aria-expanded="true"]') !== null;
      // Stay open for clicks outside the web interface, which may be on "Do it for me" or on the demo's controls.
      if (!isToggle && target.closest('.pve')) onClose(event);
    };
    document.addEventListener('pointerdown', closeFromOutside);
    return () => document.removeEventListener('pointerdown', closeFromOutside);
  });
  const leave = () => {
    opener.current?.focus({ preventScroll: true });
    onClose();
  };
  return (
    <div
      class="pve-popup"
      role="menu"
      aria-label={label}
      ref={ref}
      onContextMenu={(event) => event.preventDefault()}
      onKeyDown={(event) => {
        event.stopPropagation();
        if (event.key === 'Escape' || event.key === 'Tab') leave();
        else moveFocus(event, 'button', 'vertical');
      }}
    >
      {groups.map((buttons, at) => (
        <Fragment key={buttons[0]?.label}>
          {at > 0 ? <hr /> : null}
          {buttons.map((button) => (
            <ToolButton
              key={button.label}
              class="pve-entry"
              role="menuitem"
              button={button}
              hasIcon
              onPress={leave}
            />
          ))}
        </Fragment>
      ))}
    </div>
  );
}
