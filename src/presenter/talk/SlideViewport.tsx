/** Opens the talk and handles its keyboard, mouse and touch input. The visible controls load after the first slide. */

import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { withErrorBoundary } from '#widgets/ui/frame/ErrorBoundary.tsx';
import { importWithRetry } from '#widgets/ui/frame/import-with-retry.ts';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { useModule } from '#widgets/ui/frame/useModule.ts';
import { type Demos, demoOn, useDemos } from '../demo/slide-demo.ts';
import type { Dialog } from './Controls.tsx';
import { executeCommand, uncoverOnUse } from './commands.ts';
import { type Command, onCommandKey } from './keys.ts';
import { openTalk, type Talk } from './open-talk.ts';
import type { SlidePoint } from './state.ts';
import { onSwipe } from './swipe.ts';
import { scaleTerminalMouse } from './terminal-mouse.ts';
import './stage.css';
import '#widgets/activities/demo/slide/slide.css';
import '../demo/demo-notes.css';
import '../details/presenter-details.css';

const NOTES_SIZES = [1, 1.15, 1.35, 1.6, 1.9, 2.3];

/** Returns the mouse position on the current slide, from 0 to 1. */
function spotOf(event: MouseEvent): SlidePoint | undefined {
  const sheet = document.querySelector('.slide[data-place="current"] .slide-sheet')?.getBoundingClientRect();
  if (!sheet) return undefined;
  const x = (event.clientX - sheet.left) / sheet.width;
  const y = (event.clientY - sheet.top) / sheet.height;
  return x >= 0 && x <= 1 && y >= 0 && y <= 1 ? { x, y } : undefined;
}

/** Returns a function that executes commands, and binds it to keys and swipes. */
function useCommands(talk: Talk | undefined, demos: Demos, open: (dialog: Dialog) => void) {
  const lang = useLang();
  const spot = useRef<SlidePoint>({ x: 0.5, y: 0.5 });
  const size = useRef(1);
  const command = (wanted: Command) => {
    if (!talk) return;
    executeCommand(wanted, talk.show, {
      demo: () => demoOn(talk.show, demos),
      spot: () => spot.current,
      open,
      address: async () => {
        const { audienceUrlOf } = await importWithRetry(() => import('../audience/audience-url.ts'));
        return audienceUrlOf(talk.show.state.peek().slide, lang, demoOn(talk.show, demos));
      },
      resizeNotes: (steps) => {
        size.current = Math.min(Math.max(0, size.current + steps), NOTES_SIZES.length - 1);
        document.documentElement.style.setProperty('--notes-size', String(NOTES_SIZES[size.current]));
        // The chosen size applies even if the notes then have to scroll.
        document.documentElement.style.setProperty('--chosen-fit', '1');
      },
    });
  };
  // The listeners must call the function from the latest render.
  const latest = useRef({ command, demos });
  latest.current = { command, demos };
  // A layout effect, so that a key pressed as soon as the slide appears is not lost.
  useLayoutEffect(() => {
    if (!talk || talk.view === 'print') return undefined;
    const onMove = (event: PointerEvent) => {
      const here = spotOf(event);
      if (!here) return;
      spot.current = here;
      if (talk.show.pointer.peek()) talk.show.pointer.value = here;
    };
    const listening = new AbortController();
    const { signal } = listening;
    addEventListener('pointermove', onMove, { signal });
    const isTakenOver = () => {
      const demo = demoOn(talk.show, latest.current.demos);
      return typeof demo === 'object' && demo.play.peek().state.kind === 'taken-over';
    };
    onCommandKey((wanted) => latest.current.command(wanted), isTakenOver, signal);
    uncoverOnUse(talk.show, signal);
    scaleTerminalMouse(signal);
    const stopSwipes = onSwipe((wanted) => latest.current.command(wanted));
    return () => {
      listening.abort();
      stopSwipes();
    };
  }, [talk]);
  return command;
}

function SlideViewport() {
  const lang = useLang();
  const [talk, setTalk] = useState<Talk | undefined>(undefined);
  const [dialog, setDialog] = useState<Dialog | undefined>(undefined);
  useEffect(() => void openTalk(lang).then(setTalk), []);
  useLayoutEffect(() => talk?.show.moves.subscribe(() => setDialog(undefined)), [talk]);
  const demos = useDemos();
  const command = useCommands(talk, demos, setDialog);
  const Controls = useModule(() => import('./Controls.tsx'), talk !== undefined)?.Controls;
  if (!talk || !Controls) return null;
  return (
    <Controls
      talk={talk}
      demos={demos}
      dialog={dialog}
      command={command}
      onClose={() => setDialog(undefined)}
    />
  );
}

export default withErrorBoundary(SlideViewport);
