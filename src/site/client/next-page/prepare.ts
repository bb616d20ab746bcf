/**
 * Prepares the pages that the reader is about to open: the workbench that this page leads to, and the target of the
 * link that the reader points at. A workbench is prerendered where the browser can do that. The rest is prefetched.
 */
import { isDataSaverOn } from '#widgets/ui/browser/data-saver.ts';
import { idleAfter } from '#widgets/ui/browser/idle.ts';
import { prefetch } from './prefetch.ts';
import { isWorkbench, PRERENDER, slugAt } from './rules.ts';

/** A page's ways on. The first one in view that leads to a workbench is the likely one. */
const WAYS_ON = 'a:is([data-lab], [data-next-step], .button-primary)';
/** A pointer that only crosses a link prepares nothing. */
const HOVER_MS = 150;
/** The same for scrolling past one. */
const IN_VIEW_MS = 200;

type Reason = 'likely' | 'pointed';

/** Each prerendered page takes a process, so there is at most one for each reason. */
const prerendered = new Map<Reason, HTMLAnchorElement>();

/** Browsers prerender nothing for a frame, and the pages of a SCORM package have storage of their own. */
const canPrerender = (): boolean =>
  HTMLScriptElement.supports('speculationrules') &&
  'prerendering' in document &&
  parent === window &&
  !('quorateRoot' in window);

function leadsToOtherPage({ origin, pathname }: HTMLAnchorElement): boolean {
  return origin === location.origin && ![undefined, slugAt(location.pathname)].includes(slugAt(pathname));
}

const leadsToWorkbench = (link: HTMLAnchorElement): boolean =>
  leadsToOtherPage(link) && isWorkbench(link.pathname);

function markLinks(): void {
  const wanted = [...prerendered.values()].filter(leadsToWorkbench);
  for (const link of [...document.querySelectorAll<HTMLAnchorElement>(`a[${PRERENDER}]`), ...wanted])
    link.toggleAttribute(PRERENDER, wanted.includes(link));
}

/** The link to the next step changes with the learner's progress, and may come to lead to the exam. */
const targetChanges = new MutationObserver(markLinks);

function prepare(link: HTMLAnchorElement, reason: Reason): void {
  if (isDataSaverOn() || !leadsToOtherPage(link)) return;
  if (leadsToWorkbench(link) && canPrerender() && link.target === '') {
    prerendered.set(reason, link);
    targetChanges.observe(link, { attributeFilter: ['href'] });
    markLinks();
  } else prefetch(link.pathname, leadsToWorkbench(link));
}

function prepareLikelyLink(): void {
  const links = [...document.querySelectorAll<HTMLAnchorElement>(WAYS_ON)];
  const isInView = new Map<Element, boolean>();
  const choose = (): void => {
    const link = links.find((one) => isInView.get(one) && leadsToWorkbench(one));
    if (link) prepare(link, 'likely');
  };
  const observer = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) isInView.set(target, isIntersecting);
    void idleAfter(IN_VIEW_MS).then(choose);
  });
  for (const link of links) observer.observe(link);
}

function preparePointedLinks(): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const onPoint = ({ target }: Event): void => {
    clearTimeout(timer);
    const link = target instanceof Element ? target.closest('a') : null;
    if (link) timer = setTimeout(() => prepare(link, 'pointed'), HOVER_MS);
  };
  for (const type of ['pointerover', 'focusin']) addEventListener(type, onPoint);
  // After a click, the page is on its way already.
  for (const type of ['pointerout', 'click']) addEventListener(type, () => clearTimeout(timer));
}

export function prepareNextPages(): void {
  preparePointedLinks();
  if (document.readyState === 'complete') prepareLikelyLink();
  else addEventListener('load', prepareLikelyLink);
}
