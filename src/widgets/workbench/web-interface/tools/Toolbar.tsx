/** A row of buttons with one tab stop. Disabled buttons stay focusable, so that the focus survives a change. */
import { ChevronDown } from 'lucide-preact';
import { useContext, useRef, useState } from 'preact/hooks';
import { controlOf } from '#course/web-interface/browser.ts';
import type { Label } from '#course/web-interface/labels.ts';
import { useTabStops } from '../../../ui/frame/useTabStops.ts';
import type { Button } from '../buttons.ts';
import { OpenMenuContext, useControls } from '../controls.ts';
import { Icon } from '../Icon.tsx';
import { buttonIcon } from '../icons.ts';
import { moveFocus } from '../list-keys.ts';
import { PopupMenu } from './PopupMenu.tsx';
import { ToolButton } from './ToolButton.tsx';

const ENTRIES = '.pve-button';

interface Props {
  readonly label: string;
  readonly buttons: readonly Button[];
  readonly hasIcons?: boolean;
}

interface DropDownProps extends Omit<Props, 'label'> {
  readonly menu: Label;
  /** Draw only an arrow, as part of a split button with the preceding button of the same name. */
  readonly isArrow: boolean;
}

function DropDown({ menu, buttons, hasIcons, isArrow }: DropDownProps) {
  const { text, onGesture } = useControls();
  const ref = useRef<HTMLButtonElement>(null);
  const label = text(menu);
  const isOpen = useContext(OpenMenuContext) === menu;
  const close = (click?: UIEvent) => onGesture({ kind: 'menu', menu: undefined }, click);
  return (
    <>
      <button
        type="button"
        class={isArrow ? 'pve-button is-arrow' : 'pve-button'}
        ref={ref}
        tabIndex={-1}
        aria-label={isArrow ? text('moreOf', { label }) : undefined}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        data-control={controlOf({ kind: 'menu', menu })}
        onClick={(click) => onGesture({ kind: 'menu', menu: isOpen ? undefined : menu }, click)}
        onKeyDown={(event) => {
          if (event.key !== 'ArrowDown') return;
          event.preventDefault();
          onGesture({ kind: 'menu', menu });
        }}
      >
        {hasIcons && !isArrow ? <Icon shape={buttonIcon(label, text)} /> : null}
        {isArrow ? null : label}
        <Icon shape={ChevronDown} />
      </button>
      {isOpen ? <PopupMenu label={label} groups={[buttons]} opener={ref} onClose={close} /> : null}
    </>
  );
}

export function Toolbar({ label, buttons, hasIcons = false }: Props) {
  const { text } = useControls();
  const ref = useRef<HTMLDivElement>(null);
  const [lastFocused, setLastFocused] = useState<EventTarget | null>(null);
  useTabStops(ref, ENTRIES, (entry) => {
    if (lastFocused instanceof Element && lastFocused.isConnected && lastFocused.matches(ENTRIES))
      return entry === lastFocused;
    const first = (selector: string) => ref.current?.querySelector(selector);
    return entry === (first(`${ENTRIES}:not([aria-disabled="true"])`) ?? first(ENTRIES));
  });
  const shown = buttons.filter(
    ({ menu }, at) => menu === undefined || buttons.findIndex((other) => other.menu === menu) === at,
  );
  return (
    <div
      class="pve-toolbar"
      role="toolbar"
      aria-label={label}
      ref={ref}
      onFocusIn={({ target }) => setLastFocused(target)}
      onKeyDown={(event) => moveFocus(event, ENTRIES, 'horizontal')}
    >
      {shown.map((button, at) => {
        const { menu } = button;
        if (menu === undefined)
          return <ToolButton key={button.label} class="pve-button" button={button} hasIcon={hasIcons} />;
        return (
          <DropDown
            key={`menu:${menu}`}
            menu={menu}
            buttons={buttons.filter((other) => other.menu === menu)}
            hasIcons={hasIcons}
            isArrow={shown[at - 1]?.label === text(menu) && shown[at - 1]?.menu === undefined}
          />
        );
      })}
    </div>
  );
}
