/** The button "Look it up" and its pane, which shows the site's search and the pages that it finds. */
import { Search } from 'lucide-preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import type { CaseProps } from './FurtherReading.tsx';
import { adaptPage } from './look-up-pages.ts';
import { drillTexts } from './texts.ts';

/** The pages that may open in the pane, besides lessons. */
const REFERENCE = ['how-to', 'glossary', 'cheat-sheet', 'from-vmware', 'tools'];

export function LookUp({ lessons }: Omit<CaseProps, 'incident'>) {
  const lang = useLang();
  const text = drillTexts(lang);
  const opener = useRef<HTMLButtonElement>(null);
  const frame = useRef<HTMLIFrameElement>(null);
  const [kept] = useState({ query: '', entries: new Map<string, string>() });
  // Undefined until the first look-up. After that the pane is only hidden, so that it keeps its page.
  const [isOpen, setOpen] = useState<boolean>();
  const [problem, setProblem] = useState<'refused' | 'failed'>();
  // An LMS serves only files.
  const home = pagePath(lang, 'how-to') + ('quorateRoot' in window ? 'index.html' : '');
  const shown = () => frame.current?.contentDocument;
  const field = () => shown()?.querySelector<HTMLInputElement>('[data-look-up="search"] .header input');
  const focus = () => (isOpen === false ? opener.current : (field() ?? frame.current))?.focus();
  const mayOpen = (path: string) => {
    const links = [...REFERENCE.map((slug) => ({ href: pagePath(lang, slug) })), ...Object.values(lessons)];
    const isAllowed = links.some(({ href }) => path.startsWith(new URL(href, location.href).pathname));
    setProblem(isAllowed ? undefined : 'refused');
    return isAllowed;
  };
  const onPage = () => {
    const page = frame.current?.contentWindow;
    if (!page) return;
    // The browser's Back button also turns the page of a closed pane.
    setOpen(true);
    adaptPage(page, kept.entries, mayOpen);
    page.document.documentElement.dataset.lookUp = page.location.pathname === home ? 'search' : 'page';
    page.addEventListener('input', () => (kept.query = field()?.value ?? kept.query));
  };
  const onLoad = () => {
    setProblem(shown()?.documentElement.dataset.lookUp ? undefined : 'failed');
    const input = field();
    if (input && kept.query) Object.assign(input, { value: kept.query }).dispatchEvent(new Event('input'));
    if (frame.current?.parentElement?.contains(document.activeElement)) focus();
  };
  useLayoutEffect(() => frame.current?.addEventListener('quorate:page', onPage), [isOpen === undefined]);
  useLayoutEffect(focus, [isOpen]);
  return (
    <>
      <Button buttonRef={opener} aria-expanded={isOpen === true} onClick={() => setOpen(!isOpen)}>
        <Search /> {text('lookUp')}
      </Button>
      <section class={isOpen ? 'look-up' : ''} aria-label={text('lookUp')} hidden={!isOpen}>
        <Button onClick={() => frame.current?.setAttribute('src', home)}>{text('lookUp.search')}</Button>
        <p role="status" class={problem && 'guide-warning'}>
          {text(`lookUp.${problem ?? 'free'}`)}
        </p>
        <Button onClick={() => setOpen(false)}>{text('lookUp.close')}</Button>
        {isOpen !== undefined && (
          <iframe ref={frame} src={home} title={text('lookUp.frame')} onLoad={onLoad} />
        )}
      </section>
    </>
  );
}
