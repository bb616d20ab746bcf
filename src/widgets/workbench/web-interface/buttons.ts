import { type Context, isEnabled } from '#course/web-interface/action.ts';
import type { Gesture } from '#course/web-interface/browser.ts';
import type { Label } from '#course/web-interface/labels.ts';
import type { Tool } from './panel.ts';

/** The view model of a toolbar or menu button. */
export interface Button {
  readonly label: string;
  /** The gesture that a click performs; undefined if the button is not simulated. */
  readonly gesture: Gesture | undefined;
  readonly isEnabled: boolean;
  readonly menu?: Label | undefined;
}

export function buttonOf(tool: Tool, context: Context): Button {
  const { menu } = tool;
  if (!('id' in tool)) return { label: tool.label, menu, gesture: undefined, isEnabled: false };
  const gesture = { kind: 'button', action: tool.id } as const;
  return { label: context.text(tool.label), menu, gesture, isEnabled: isEnabled(tool, context) };
}
