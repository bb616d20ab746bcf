/**
 * Describes the task pane's shortcut button, which opens and focuses the tab, terminal or control that the learner
 * needs next.
 */
import type { Lang } from '#i18n/language.ts';
import { focusControl, focusTerminal } from '../../../workbench/focus.ts';
import type { ClickTracker, HostView } from './click-tracker.ts';
import { clickTexts } from './texts.ts';

export interface Shortcut {
  readonly label: string;
  readonly take: () => void;
}

export function shortcutOf(clicks: ClickTracker, lang: Lang): Shortcut | undefined {
  const text = clickTexts(lang);
  const open = (hostView: HostView): Shortcut => ({
    label: text(hostView.isTerminal ? 'openTerminal' : 'openTab', { host: hostView.host }),
    take() {
      clicks.bringToFront(hostView);
      if (hostView.isTerminal) focusTerminal();
      else focusControl(`tab:${hostView.host}`);
    },
  });
  const isCommandNext = clicks.nextKind.value === 'command';
  if (!clicks.activity.value)
    return isCommandNext ? clicks.elsewhere.value && open(clicks.elsewhere.value) : undefined;
  const { isAdvice, terminal, control } = clicks.instruction.value ?? {};
  if (isAdvice) return { label: text('anyway'), take: () => clicks.showAnyway() };
  if (terminal !== undefined) return open({ host: terminal, isTerminal: true });
  if (control === undefined || control.startsWith('lab-')) return undefined;
  return {
    label: text('goThere'),
    take() {
      clicks.openPage();
      focusControl(clicks.instruction.peek()?.control ?? control);
    },
  };
}
