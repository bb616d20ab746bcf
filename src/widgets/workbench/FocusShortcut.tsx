/**
 * Ctrl+comma moves the focus between the task pane and the work area. Browsers use F6 for their own bars, and laptops need
 * Fn for it. The comma needs no Shift on German or English keyboards, and no terminal program receives it with Ctrl.
 */

import type { RefObject } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Lang } from '#i18n/language.ts';
import { announce } from '../ui/announce/announce.ts';
import { useLang } from '../ui/frame/lang.ts';
import type { WorkbenchProps } from './props.ts';
import { workbenchTexts } from './texts.ts';

export const FOCUS_SHORTCUT = 'Control+,';

/** The controls that take the focus on each side, in order of preference. */
const TASK_PANE_TARGETS = [
  '.lab-next',
  'input:checked',
  'input, select',
  '.button-primary',
  'h2[tabindex]',
  'button, a',
];
const PROMPT = '.term :is(input, textarea)';
const WEB_TARGETS = ['.pve-window :is(input, select)', '.pve-window', PROMPT, '.pve-tree', 'button'];

/** Focuses the first candidate that accepts the focus. Hidden and inert elements do not. */
function focusFirst(
  scope: Element | null | undefined,
  targets: readonly (string | Element | undefined)[],
): boolean {
  return targets
    .flatMap((target) =>
      typeof target === 'string' ? [...(scope?.querySelectorAll(target) ?? [])] : [target],
    )
    .some((element) => {
      if (element instanceof HTMLElement && element.ariaDisabled !== 'true') element.focus();
      return element === document.activeElement;
    });
}

interface Props extends Pick<WorkbenchProps, 'layout'> {
  readonly root: RefObject<HTMLElement>;
  /** Without a task pane there is no shortcut, and the hint only says how to leave the terminal. */
  readonly hasTaskPane: boolean;
  readonly onTerminal: () => void;
}

/** The description of the terminal's input: the hints shown while it has the focus, and one for screen readers. */
export function waysOutOfTerminal(
  lang: Lang,
  { layout, hasTaskPane }: Omit<Props, 'root' | 'onTerminal'>,
): string {
  const text = workbenchTexts(lang);
  const toGuide = ` ${text(layout === 'dock' ? 'keys.toText' : 'keys.toGuide')} ${text('keys.shortcut')}.`;
  return `${text('keys.leave')}.${hasTaskPane ? toGuide : ''} ${text('keys.browseMode')}`;
}

export function FocusShortcut({ layout, root, hasTaskPane, onTerminal }: Props) {
  const text = workbenchTexts(useLang());
  // Undefined until hydration, so that the hint appears only once the key works.
  const [place, setPlace] = useState<'outside' | 'panes' | 'terminal'>();
  useEffect(() => {
    const find = (selector: string) => root.current?.querySelector(selector);
    let lastInWeb: Element | undefined;
    const onFocus = () => {
      const inPanes = find('.wb-panes :focus');
      lastInWeb = find('[data-pane="web"] :focus') ?? lastInWeb;
      setPlace(inPanes?.closest('.term-panel') ? 'terminal' : inPanes ? 'panes' : 'outside');
    };
    const focusedArea = () => {
      if (find('.term-panel :focus')) return 'terminal';
      if (find('.wb-panes :focus')) return 'web';
      return layout === 'dock' ? 'text' : 'guide';
    };
    const onKey = (event: KeyboardEvent) => {
      const { activeElement } = document;
      const isOurs = layout !== 'embedded' || root.current?.contains(activeElement);
      if (!hasTaskPane || !isOurs || event.key !== ',' || !event.ctrlKey || event.altKey) return;
      event.preventDefault();
      event.stopPropagation();
      // In browse mode, a screen reader may say nothing when a script moves the focus.
      announce(root, () =>
        document.activeElement === activeElement ? '' : text(`keys.in.${focusedArea()}`),
      );
      const web = find('[data-pane="web"]');
      if (find('.wb-panes')?.contains(activeElement)) {
        // Beside a lesson, the line that was run takes the place of the task pane.
        if (layout === 'dock' && focusFirst(document.body, ['[aria-current="step"][data-line] button']))
          return;
        focusFirst(find('[data-pane="guide"]') ?? document.querySelector('main'), TASK_PANE_TARGETS);
      } else if (web) focusFirst(web, ['[data-marked]', lastInWeb, ...WEB_TARGETS]);
      else {
        onTerminal();
        requestAnimationFrame(() => focusFirst(root.current, [PROMPT]));
      }
    };
    onFocus();
    const listeners = new AbortController();
    document.addEventListener('focusin', onFocus, listeners);
    // Capture the key before the terminal or a dialog can stop it.
    document.addEventListener('keydown', onKey, { capture: true, signal: listeners.signal });
    return () => listeners.abort();
  }, [layout, hasTaskPane]);
  const target = place === 'outside' ? 'toPanes' : layout === 'dock' ? 'toText' : 'toGuide';
  return (
    <p class="wb-keys">
      {hasTaskPane && place ? (
        <span>
          {text(`keys.${target}`)} <kbd>{text('keys.shortcut')}</kbd>
        </span>
      ) : null}
      {place === 'terminal' ? <span>{text('keys.leave')}</span> : null}
    </p>
  );
}
