import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { Gesture, TreeView } from '#course/web-interface/browser.ts';
import type { LabelText } from '#course/web-interface/labels.ts';

/** The context shared by all controls of the web interface. */
export interface Controls {
  readonly text: LabelText;
  /** Calls `prepare` and makes the gesture: at once, or after the control of `click` has been painted as pressed. */
  readonly onGesture: (gesture: Gesture, click?: UIEvent, prepare?: () => void) => void;
  /** Switches the resource tree's view to reveal the `marked` control. This does not count as user input. */
  readonly onView: (view: TreeView) => void;
  /**
   * The `data-control` value of the control that a task pane or demo is pointing at. Lists expand and scroll to show it.
   */
  readonly marked: string | undefined;
  readonly takesFocus: boolean;
}

export const ControlsContext = createContext<Controls | undefined>(undefined);

/** The drop-down button whose menu is open. It has its own context, so that opening one rerenders no other control. */
export const OpenMenuContext = createContext<string | undefined>(undefined);

export function useControls(): Controls {
  const controls = useContext(ControlsContext);
  if (!controls) throw new Error('A control of the web interface was rendered outside of it.');
  return controls;
}

/** The attributes of a control that exists only in the real interface. */
export function notSimulatedAttributes(text: LabelText) {
  const note = text('notSimulated');
  return { 'aria-disabled': true, 'aria-description': note, 'data-tip': note };
}
