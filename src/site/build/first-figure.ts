/** Lets a figure on a page's first screen answer early: its scripts, hydration and paint come before the rest of the page. */

/** Matches a page's text up to its first live figure, and that figure's island. */
const FIRST_FIGURE =
  /<div class="sl-markdown-content[" ](.*?)(<astro-island [^>]*>)<div class="live-player"/s;
const FIGURE_TAG = /<figure class="live-figure" id="[^"]+"/g;
/** A figure that follows more text than this is not on the first screen, and loads while the reader scrolls. */
const FIRST_SCREEN_CHARACTERS = 900;

/**
 * No element has this ID, so the first paint waits until the figure has hydrated or the page is parsed. Otherwise each
 * task that leads up to the hydration would queue behind another layout of the growing page.
 */
const HOLD_PAINT = '<link rel="expect" href="#first-figure" blocking="render">';

/**
 * Ends `HOLD_PAINT`. It also defines Astro's `client:load`, which a page has only if it uses it, and
 * sets `data-starting` for `figure-view.css`, unless the browser is about to scroll to a position further down.
 */
const START_SCRIPT = [
  'const root=document.documentElement',
  `addEventListener('astro:hydrate',()=>document.querySelector('link[href="#first-figure"]')?.remove(),true)`,
  '(self.Astro??={}).load=async load=>{await(await load())()}',
  "root.toggleAttribute('data-starting',!location.hash&&performance.getEntriesByType('navigation')[0]?.type==='navigate')",
  "addEventListener('load',()=>root.removeAttribute('data-starting'))",
].join(';');

/** `scriptsOf` gives the URLs of an island's own scripts, and of all that they import. */
export function withEarlyFigure(
  html: string,
  scriptsOf: (island: string) => { readonly own: readonly string[]; readonly all: readonly string[] },
): string {
  const [, before = '', island = ''] = FIRST_FIGURE.exec(html) ?? [];
  const figure = before.match(FIGURE_TAG)?.at(-1);
  const text = before.replace(/<(script|style|svg)\b.*?<\/\1>|<[^>]*>/gs, '').replace(/\s+/g, ' ');
  if (!figure || text.length > FIRST_SCREEN_CHARACTERS) return html;
  const { own, all } = scriptsOf(island);
  const head = [
    ...all.map((url) => `<link rel="modulepreload" href="${url}">`),
    ...own.map((url) => `<script type="module" async src="${url}"></script>`),
    `${HOLD_PAINT}<script>{${START_SCRIPT}}</script>`,
  ];
  return html
    .replace('</head>', () => `${head.join('')}</head>`)
    .replace(figure, () => `${figure} data-first-figure`)
    .replace(island, () => island.replace(' client="visible"', ' client="load"'));
}
