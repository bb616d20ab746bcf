/** The toolbar's menu of rare actions. */
import { Ellipsis } from 'lucide-preact';
import { Button, LinkButton } from '../ui/controls/Button.tsx';
import { Menu } from '../ui/controls/Menu.tsx';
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

/** The links of the site's header, which a guided page hides. */
function LanguageLinks() {
  const links = [...document.querySelectorAll<HTMLAnchorElement>('a[data-keep-fragment]')];
  return (
    <>
      {[...new Map(links.map((link) => [link.lang, link])).values()].map(({ lang, pathname, text }) => (
        <LinkButton key={lang} href={pathname + location.hash} lang={lang} hreflang={lang}>
          {text}
        </LinkButton>
      ))}
    </>
  );
}

export function ActionsMenu(props: Props) {
  const { lang, scene, desk, host, screen, link, onReset, confirmReset, canBeOlder, menu, isFinal } = props;
  const text = workbenchTexts(lang);
  const reset = () => {
    if (onReset) onReset();
    else void scene.reset();
    desk.clear();
    resetTabs(scene);
  };
  const chooseReset = (close: () => void): void => {
    if (confirmReset) confirmReset(reset);
    else reset();
    close();
  };
  return (
    <Menu class="wb-menu" name={text('menu')} label={<Ellipsis />}>
      {(close) => (
        <>
          {typeof menu === 'function' ? menu(close) : menu}
          {isFinal ? null : (
            <Button onClick={() => chooseReset(close)}>{props.resetLabel ?? text('reset')}</Button>
          )}
          {link ? <CopyLink lang={lang} link={link} /> : null}
          <TerminalActions
            {...{ lang, scene, host, screen }}
            link={isFinal ? undefined : (link ?? (() => location.href))}
            onScreenChange={close}
          />
          {canBeOlder ? <ReleaseChoice lang={lang} scene={scene} /> : null}
          {props.isGuided ? <LanguageLinks /> : null}
        </>
      )}
    </Menu>
  );
}
