/** The toolbar's menu of rare actions. Escape, or a click or focus outside, closes it. */
import { Ellipsis } from 'lucide-preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { CopyLink } from '../ui/frame/CopyLink.tsx';
import { resetTabs } from './browser.ts';
import type { WorkbenchProps } from './props.ts';
import { ReleaseChoice } from './scene/ReleaseChoice.tsx';
import type { Desk } from './terminal/desk.ts';
import { TerminalActions } from './terminal/TerminalActions.tsx';
import type { ScreenChoice } from './terminal/useScreenChoice.ts';
import { workbenchTexts } from './texts.ts';

interface Props extends WorkbenchProps {
  readonly desk: Desk;
  readonly host: string;
  readonly screen: ScreenChoice;
}

export function Menu(props: Props) {
  const { lang, scene, desk, host, screen, link, onReset, confirmReset, canBeOlder, menu, isFinal } = props;
  const text = workbenchTexts(lang);
  const [isOpen, setOpen] = useState(false);
  const root = useRef<HTMLDivElement>(null);
  const close = () => {
    setOpen(false);
    root.current?.querySelector('button')?.focus();
  };
  useLayoutEffect(() => {
    if (!isOpen) return undefined;
    const listeners = new AbortController();
    const onOutside = ({ target }: Event) => {
      if (target instanceof Node && !root.current?.contains(target)) setOpen(false);
    };
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.stopPropagation();
      close();
    };
    document.addEventListener('pointerdown', onOutside, listeners);
    document.addEventListener('focusin', onOutside, listeners);
    root.current?.addEventListener('keydown', onKey, listeners);
    return () => listeners.abort();
  }, [isOpen]);
  const reset = () => {
    if (onReset) onReset();
    else void scene.reset();
    desk.clear();
    resetTabs(scene);
  };
  const chooseReset = () => {
    if (confirmReset) confirmReset(reset);
    else reset();
    close();
  };
  return (
    <div class="wb-menu" ref={root}>
      <button
        type="button"
        class="wb-button"
        aria-label={text('menu')}
        title={text('menu')}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        <Ellipsis />
      </button>
      {isOpen ? (
        <div class="wb-menu-items">
          {menu}
          {isFinal ? null : (
            <button type="button" class="button" onClick={chooseReset}>
              {text('reset')}
            </button>
          )}
          {link ? <CopyLink lang={lang} link={link} /> : null}
          <TerminalActions
            lang={lang}
            scene={scene}
            host={host}
            screen={screen}
            link={isFinal ? undefined : (link ?? (() => location.href))}
            onScreenChange={close}
          />
          {canBeOlder ? <ReleaseChoice lang={lang} scene={scene} /> : null}
        </div>
      ) : null}
    </div>
  );
}
