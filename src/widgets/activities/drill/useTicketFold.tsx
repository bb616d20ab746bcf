/** Folds a ticket that stands above the work area to one line once the learner starts to work. See `drill.css`. */
import { ChevronUp } from 'lucide-preact';
import { useEffect, useState } from 'preact/hooks';
import { announced } from '../../ui/announce/announced.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { drillTexts } from './texts.ts';

/** Folding moves the web interface, so it waits until a double tap would be over. */
const TAP_MS = 400;

/** Returns the button that folds and opens the ticket, and a function that opens it to show something new. */
export function useTicketFold(title: string, met: readonly boolean[]) {
  const text = drillTexts(useLang());
  const [state, setState] = useState<'new' | 'folded' | 'opened'>('new');
  useEffect(() => {
    let timer = 0;
    const fold = () => setState((now) => (now === 'new' ? 'folded' : now));
    const onWork = ({ type, target }: Event) => {
      clearTimeout(timer);
      const isIn = (selector: string) => target instanceof Element && target.closest(selector);
      if ((type === 'input' && isIn('.wb-panes')) || (type === 'keydown' && isIn('.term-rich'))) fold();
      if (type === 'click' && isIn('.term-keys, [data-pane="web"]')) timer = window.setTimeout(fold, TAP_MS);
    };
    const stop = new AbortController();
    for (const type of ['input', 'keydown', 'pointerdown', 'click'])
      addEventListener(type, onWork, { capture: true, signal: stop.signal });
    return () => stop.abort();
  }, []);
  const isFolded = state === 'folded';
  const labelClass = isFolded ? undefined : 'sr-only';
  const button = (
    <Button
      isQuiet
      class="ticket-fold"
      aria-expanded={!isFolded}
      onClick={() => setState(isFolded ? 'opened' : 'folded')}
    >
      <b class={labelClass}>{title}</b>
      <span class={labelClass} {...announced}>
        {text('goalsMet', { met: met.filter(Boolean).length, goals: met.length })}
      </span>
      <ChevronUp />
    </Button>
  );
  return { button, open: () => setState(isFolded ? 'new' : state) };
}
