/** WebKitGTK shares its engine with Safari. */
import { expect } from '@playwright/test';
import { outcomeOf } from '#course/run/outcome.ts';
import { encodeRun } from '#course/run/saved-run.ts';
import { DUAL_NODE } from '#course/start/presets.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { DEFAULT_SEED } from '#course/start/start.ts';
import { type SlideLayout, slideLayout } from './support/slide-layout.ts';
import { PAGE_DOWN, test, type WebKit } from './support/webkit.ts';

const CURRENT = '.slide[data-place=current]';
const UNREVEALED = '[data-unrevealed], [data-shown] ~ .slide-stage';
const DEMO = 'slide-12';
const TALK = 'presenter/deck/';
const WEBINAR = 'presenter/webinar/';
const MODULES = 'presenter/modules/';

/** Waits until the current slide's widgets have hydrated and its fonts have loaded. */
async function slideIsReady(webkit: WebKit, id: string): Promise<void> {
  await webkit.waitFor(`${CURRENT}#${id}:not(:has(astro-island[ssr], .job-bar progress))`);
  if (id === DEMO) await webkit.waitFor(`${CURRENT} .demo-picture svg`);
  await webkit.evaluate(() => document.fonts.ready.then(() => true));
}

/** The ids of a page's slides, by the deck that shows them. */
function decksOnPage(): Record<string, string[]> {
  const decks: Record<string, string[]> = {};
  for (const { id, dataset } of document.querySelectorAll<HTMLElement>('.slide')) {
    const isModule = location.pathname.includes('/modules/');
    // The modules' page includes the webinar's slides only for use in custom decks.
    if (isModule && dataset.module === 'webinar') continue;
    const deck = isModule ? String(dataset.module) : 'webinar';
    decks[deck] = [...(decks[deck] ?? []), id];
  }
  return decks;
}

async function showInFull(webkit: WebKit, id: string): Promise<void> {
  await webkit.evaluate((hash) => location.replace(hash), `#${id}`);
  await slideIsReady(webkit, id);
  const hidden = () =>
    webkit.evaluate((all) => document.querySelectorAll(all).length, `${CURRENT} :is(${UNREVEALED})`);
  await webkit.type(PAGE_DOWN.repeat(await hidden()));
  await webkit.waitFor(`${CURRENT}#${id}:not(:has(${UNREVEALED}))`);
  // A figure plays for seconds. The still below its frames is where it ends.
  await webkit.evaluate(() => document.querySelector('.stage-motion')?.remove() ?? true);
}

/** Widgets adapt to their size a frame after they appear. */
async function settledLayout(webkit: WebKit, place: string): Promise<SlideLayout> {
  const nextFrame = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done, 0, true)));
  for (let before = ''; ;) {
    await webkit.evaluate(nextFrame);
    const layout = await webkit.evaluate(slideLayout, place);
    if (JSON.stringify(layout) === before) return layout;
    before = JSON.stringify(layout);
  }
}

async function layoutsAt(webkit: WebKit, width: number, ids: readonly string[]): Promise<SlideLayout[]> {
  await webkit.resize(width, (width * 9) / 16);
  // Nothing may scroll the slide out of place.
  await webkit.evaluate(() => scrollTo(0, 100) ?? true);
  const layouts: SlideLayout[] = [];
  for (const id of ids) {
    await showInFull(webkit, id);
    const layout = await settledLayout(webkit, 'current');
    expect.soft(layout.width, `${id} fills the window`).toBe(width);
    expect.soft(layout.problems, `${id} at ${width} px`).toEqual([]);
    layouts.push(layout);
  }
  return layouts;
}

/** Chromium measures the German slides on the screen. The module decks also hold every slide of the full and the short talk. */
for (const page of [`en/${WEBINAR}`, `en/${MODULES}`]) {
  test(`every slide of ${page} fits the window in WebKit`, async ({ nginx, webkit }) => {
    await webkit.open(nginx + page);
    const decks = Object.entries(await webkit.evaluate(decksOnPage));
    expect(decks.flatMap(([, ids]) => ids).length).toBeGreaterThanOrEqual(16);
    for (const [deck, ids] of decks) {
      await webkit.open(`${nginx}${page}?view=audience&deck=${deck}`);
      await webkit.waitFor(CURRENT);
      const small = await layoutsAt(webkit, 960, ids);
      // All decks are scaled by the same rules.
      if (deck !== 'webinar') continue;
      const large = await layoutsAt(webkit, 1920, ids);
      for (const [at, id] of ids.entries()) {
        const shifts = large[at].extent.map((edge, side) => Math.abs(edge - small[at].extent[side]));
        expect.soft(Math.max(...shifts), `${id} looks the same at both sizes`).toBeLessThan(0.02);
      }
    }
  });
}

test('the speaker view shows the current and the next slide unclipped in WebKit', async ({
  nginx,
  webkit,
}) => {
  await webkit.resize(1440, 800);
  await webkit.open(`${nginx}en/${TALK}?view=speaker`);
  for (const id of ['slide-7', 'slide-8']) {
    await showInFull(webkit, id);
    for (const place of ['current', 'next']) {
      const { problems, width } = await settledLayout(webkit, place);
      expect.soft(problems, `${place} at ${id}`).toEqual([]);
      expect(width).toBeGreaterThan(place === 'current' ? 700 : 300);
    }
    await webkit.expectText(`${CURRENT} .slide-notes`).toMatch(/\w{4}/);
  }
  // The second picture, then the next slide.
  await webkit.type(PAGE_DOWN.repeat(2));
  await webkit.waitFor(`${CURRENT}#slide-9`);
});

test('the pre-flight check plays the demo in WebKit', async ({ nginx, webkit }) => {
  await webkit.open(`${nginx}en/presenter/`);
  expect(await webkit.evaluate(() => navigator.vendor)).toContain('Apple');
  await webkit.waitFor('#old-browser[hidden]');
  await webkit.click('astro-island:not([ssr]) .prep-check [role=status] + button');
  await webkit.expectText('.prep-check [role=status]').toMatch(/All \d+ steps of the demo have passed/);
});

test('a run link gives the same explanation in WebKit as in Node', async ({ nginx, webkit }) => {
  const simulation = simulationOf(DUAL_NODE);
  simulation.apply({ kind: 'shell.open', session: 'PMX1', host: 'PMX1', lang: 'en' });
  simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX2' } });
  simulation.apply({ kind: 'advance', ms: 400_000 });
  const print = (text: string) => {
    const from = simulation.world.output.length;
    simulation.apply({ kind: 'shell.line', session: 'PMX1', text });
    simulation.apply({ kind: 'advance', ms: 1000 });
    return simulation.world.output
      .slice(from)
      .map((one) => one.text)
      .join('');
  };
  expect(print('explain')).toContain('PMX2');
  const [hash] = /[\da-f]{64}/.exec(print('explain | sha256sum')) ?? ['no hash'];
  const { startMs, journal, world } = simulation;
  const run = encodeRun({
    scenario: DUAL_NODE,
    seed: DEFAULT_SEED,
    startMs,
    ...journal,
    outcome: outcomeOf(world),
  });

  await webkit.resize(1366, 768);
  await webkit.open(`${nginx}en/sandbox/#sandbox?sandbox=run:${run}`);
  await webkit.expectText('[data-pane=terminal]').toContain(hash);
  await webkit.expectText('.scene-notice').toBe('');
});
