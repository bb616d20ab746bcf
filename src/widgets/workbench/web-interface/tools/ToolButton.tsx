/**
 * A toolbar or menu button of the web interface. A button without a `gesture` (the user action that a click
 * dispatches) is marked as not simulated.
 */
import { controlOf } from '#course/web-interface/browser.ts';
import type { Button } from '../buttons.ts';
import { notSimulatedAttributes, useControls } from '../controls.ts';
import { Icon } from '../Icon.tsx';
import { buttonIcon } from '../icons.ts';

interface Props {
  readonly class: string;
  readonly button: Button;
  readonly hasIcon: boolean;
  readonly role?: 'menuitem';
  /** Called on a click, before the button's gesture is dispatched. */
  readonly onPress?: () => void;
}

export function ToolButton({ button: { label, gesture, isEnabled }, hasIcon, onPress, ...rest }: Props) {
  const { text, onGesture } = useControls();
  return (
    <button
      type="button"
      tabIndex={-1}
      // Only action buttons get a `data-control`, which lets a task pane point at them. For a page, the task pane points at
      // its menu entry instead.
      data-control={gesture?.kind === 'button' ? controlOf(gesture) : undefined}
      {...rest}
      {...(gesture ? { 'aria-disabled': !isEnabled } : notSimulatedAttributes(text))}
      onClick={(click) => gesture && isEnabled && onGesture(gesture, click, onPress)}
    >
      {hasIcon ? <Icon shape={buttonIcon(label, text)} /> : null}
      {label}
    </button>
  );
}
