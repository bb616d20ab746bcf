import { computed } from '@preact/signals';
import type { RefObject } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Texts } from '#i18n/texts.ts';
import { announceNow, prepareLiveRegion } from '../../ui/announce/announce.ts';
import { editEcho } from './announce-line.ts';
import type { TerminalController } from './terminal-controller.ts';
import type { TerminalText } from './texts.ts';

/** Speaks the effect of each editing key pressed in the container. What a demo types is not spoken. */
export function useEditEcho(
  container: RefObject<HTMLElement>,
  text: Texts<TerminalText>,
  terminals: TerminalController,
  host: string,
): void {
  useEffect(() => {
    let key: string | undefined;
    let before = terminals.shownLine(host);
    const listeners = new AbortController();
    const options = { capture: true, signal: listeners.signal };
    const onKey = (event: KeyboardEvent) => {
      // Like Enter, Ctrl-C ends the line, and the output says so.
      key = event.ctrlKey && event.key === 'c' ? 'Enter' : event.key;
    };
    const onLeave = () => {
      key = undefined;
    };
    container.current?.addEventListener('keydown', onKey, options);
    container.current?.addEventListener('focusout', onLeave, options);
    prepareLiveRegion();
    const stop = computed(() => terminals.shownLine(host)).subscribe((now) => {
      const echo = key && editEcho(before, now, key);
      if (before.text !== now.text) key = undefined;
      before = now;
      if (echo) announceNow(typeof echo === 'string' ? text(echo) : echo.text);
    });
    return () => {
      listeners.abort();
      stop();
    };
  }, [terminals, host]);
}
