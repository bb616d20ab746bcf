/** Opens a talk in this window: selects its slides, creates its state and synchronises it with the other windows. */
import { effect } from '@preact/signals';
import type { Lang } from '#i18n/language.ts';
import { anchorInAddress, onAddressChange, writeAnchor } from '#widgets/ui/frame/address.ts';
import { importWithRetry } from '#widgets/ui/frame/import-with-retry.ts';
import { pagePath } from '#widgets/ui/frame/page-path.ts';
import { showPresenterDetails } from '../details/show-details.ts';
import type { DeckLook } from '../details/stored-details.ts';
import {
  type Choice,
  chosenSlides,
  deckWithSlide,
  linkedSlide,
  type SlideInfo,
  slidesOfParts,
  toDeckChoice,
} from '../slides.ts';
import { LeaderElection } from '../sync/leader.ts';
import { mirror } from '../sync/mirror.ts';
import { placeSlides, slidesOnPage, toView, type View } from './place-slides.ts';
import { SlideShow, toFormat } from './state.ts';
import { hideUnusedPresets, widgetStepsOn } from './widget-steps.ts';

/** Preloads the formula fonts. A hidden slide does not request them, and the network may be gone when it is shown. */
function loadFonts(): void {
  const texts = document.querySelectorAll('.slide-body .katex-html span');
  const fonts = new Set([...texts].map((text) => getComputedStyle(text).font));
  for (const font of fonts) void document.fonts.load(font);
}

/** Imports a module in a later task, so that the first slide is shown first. */
async function afterFirstSlide<Module>(load: () => Promise<Module>): Promise<Module> {
  await new Promise((resolve) => setTimeout(resolve));
  return importWithRetry(load);
}

export interface Talk {
  readonly show: SlideShow;
  readonly view: View;
}

interface Deck {
  readonly slides: readonly SlideInfo[];
  /** Only windows with the same slides share it. */
  readonly name: string;
  readonly look?: DeckLook;
}

async function deckOf(choice: Choice, lang: Lang, view: View): Promise<Deck> {
  // The handout prints every slide of the page.
  if (view === 'print' && new URLSearchParams(location.search).get('deck') === 'all')
    return { slides: slidesOnPage(), name: 'all' };
  if (choice === 'workshop') {
    const parts = document.querySelector<HTMLElement>('[data-workshop]')?.dataset.workshop;
    return { slides: slidesOfParts(slidesOnPage(), JSON.parse(parts ?? '[]')), name: choice };
  }
  if (choice !== 'own') return { slides: chosenSlides(slidesOnPage(), choice), name: choice };
  const { mountCustomDeck, customTalkName } = await importWithRetry(() => import('../custom/mount.tsx'));
  const { ids, look } = await mountCustomDeck(lang, view === 'print');
  const all = slidesOnPage();
  const slides = ids.flatMap((id) => all.find((slide) => slide.id === id) ?? []);
  return { slides, name: customTalkName(), look };
}

/** Keeps the URL's anchor and the current slide in sync, in both directions. */
function syncSlideWithUrl(show: SlideShow, leader: LeaderElection): void {
  let written = '';
  effect(() => {
    written = show.slides[show.index.value]?.id ?? '';
    writeAnchor(written);
  });
  onAddressChange(() => {
    // Restoring widget settings also changes the URL, possibly before the restored slide is written to it.
    if (anchorInAddress() === written) return;
    const linked = linkedSlide(show.slides, anchorInAddress());
    const index = linked ? show.slides.indexOf(linked) : -1;
    if (index < 0 || index === show.index.peek()) return;
    leader.claim();
    show.goTo(index);
  });
}

/**
 * Redirects to the page that has the requested deck's slides, and returns false if it did. The webinar has its own
 * page, so that neither it nor the talk loads the other's slides. Custom decks and the workshop need the page with
 * all slides.
 */
function ensureDeckPage(lang: Lang): boolean {
  const url = new URL(location.href);
  if (document.querySelector('.deck[data-webinar]')) {
    url.searchParams.set('deck', 'webinar');
    history.replaceState(history.state, '', url);
    return true;
  }
  const deck = url.searchParams.get('deck');
  const page =
    deck === 'webinar'
      ? 'presenter/webinar'
      : deck === 'own' || deck === 'workshop'
        ? 'presenter/modules'
        : undefined;
  if (!page || url.pathname.includes(page)) return true;
  location.replace(new URL(pagePath(lang, page), url).pathname + url.search + url.hash);
  return false;
}

/** The deck that the URL selects. If the linked slide is now in another module, the URL is corrected. */
function chosenDeck(): Choice {
  const url = new URL(location.href);
  const named = toDeckChoice(url.searchParams.get('deck'));
  const choice = deckWithSlide(slidesOnPage(), named, anchorInAddress());
  if (choice !== named) {
    url.searchParams.set('deck', choice);
    history.replaceState(history.state, '', url);
  }
  return choice;
}

/** Keeps the screen on while a talk is open. Does nothing in browsers without the Wake Lock API. */
function keepScreenAwake(): void {
  const requestLock = async () => {
    if (document.visibilityState !== 'visible' || !('wakeLock' in navigator)) return;
    // The request is refused on low battery, which must not stop the talk.
    await navigator.wakeLock.request('screen').catch(() => undefined);
  };
  // The browser releases the lock whenever the window is hidden.
  document.addEventListener('visibilitychange', requestLock);
  void requestLock();
}

/** Opens the talk that the URL selects. Call it once. Returns undefined if it redirects to another page. */
export async function openTalk(lang: Lang): Promise<Talk | undefined> {
  if (!ensureDeckPage(lang)) return undefined;
  const query = new URLSearchParams(location.search);
  const view = toView(query.get('view'));
  const choice = chosenDeck();
  const { slides, name: deck, look } = await deckOf(choice, lang, view);
  const linked = linkedSlide(slides, anchorInAddress());
  const show = new SlideShow(slides, toFormat(query.get('format')), () => Date.now(), linked, widgetStepsOn);
  document.documentElement.toggleAttribute('data-original', choice === 'talk' || choice === 'short');
  placeSlides(show, view);
  hideUnusedPresets();
  showPresenterDetails(look);
  addEventListener('storage', () => showPresenterDetails(look));
  if (slides.some(({ id }) => document.querySelector(`#${id} .course-code`)))
    void afterFirstSlide(() => import('../audience/course-code.tsx')).then(({ showCourseQrCodes }) =>
      showCourseQrCodes(lang),
    );
  if (view === 'print') return { show, view };
  // Only windows with the same deck are synchronised.
  const name = `quorate-talk/${deck}`;
  const leader = new LeaderElection(name);
  for (const eventType of ['pointerdown', 'keydown', 'input'] as const) {
    addEventListener(eventType, () => leader.claim(), { capture: true });
  }
  mirror(`${name}/show`, leader, {
    read: () => show.state.value,
    write: (state) => {
      show.state.value = state;
    },
    restores: ({ slide }) => !linked || linked.id === slide,
  });
  mirror(`${name}/pointer`, leader, {
    read: () => ({ spot: show.pointer.value }),
    write: ({ spot }) => {
      show.pointer.value = spot;
    },
  });
  mirror(`${name}/moves`, leader, {
    read: () => show.moves.value,
    write: (moves) => {
      show.moves.value = moves;
    },
    restores: () => false,
  });
  syncSlideWithUrl(show, leader);
  // Loaded later, because it pulls in the terminal and demo code.
  void afterFirstSlide(() => import('../sync/mirror-page.ts')).then(({ mirrorPage }) => {
    mirrorPage(name, leader, show);
    loadFonts();
  });
  void afterFirstSlide(() => import('./figure-playback.tsx')).then(({ playFigures }) => playFigures(show));
  keepScreenAwake();
  return { show, view };
}
