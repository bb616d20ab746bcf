import { expect, type Locator } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations, LANGUAGES } from '../support/accessibility.ts';
import { test } from '../support/test.ts';
import {
  expandSection,
  expectLinkRestores,
  expectStageFits,
  expectStill,
  openWidget,
  resetWidget,
  showMore,
} from '../support/widgets.ts';

type Lang = (typeof LANGUAGES)[number]['lang'];

interface State {
  readonly name: string;
  /** Takes the widget from its initial values to this state. */
  readonly reach: (widget: Locator) => Promise<void>;
  /** The expected text in this state. */
  readonly says: Readonly<Record<Lang, RegExp>>;
  /** The link does not keep this state. */
  readonly isUnlinked?: boolean;
}

interface WidgetCase {
  readonly id: string;
  readonly slug: string;
  readonly first: RegExp;
  readonly states: readonly State[];
}

const press = (name: RegExp) => async (widget: Locator) =>
  widget.getByRole('button', { name }).first().click();
const choose = (name: RegExp) => async (widget: Locator) =>
  widget.getByRole('radio', { name }).first().check();
const write = (label: RegExp, text: string) => async (widget: Locator) =>
  widget.getByRole('textbox', { name: label }).first().fill(text);

const WIDGETS: readonly WidgetCase[] = [
  {
    id: 'calculator',
    slug: 'availability/formula/',
    first: /99[,.]9696/,
    states: [
      {
        name: 'percentage',
        reach: write(/^(Verfügbarkeit|Availability)$/, '99,99'),
        says: { de: /höchstens 2,62.Stunden.*0,53.h/s, en: /at most 2\.62.hours.*0\.53.h/s },
      },
      {
        name: 'mtbf',
        reach: async (widget) => {
          await write(/MTTR/, '4')(widget);
          await press(/^Cluster 99/)(widget);
        },
        says: { de: /mindestens 4,57.Jahre/, en: /at least 4\.57.years/ },
      },
      {
        name: 'architecture',
        reach: press(/^Ceph/),
        says: { de: /alle Nodes für 8.Stunden/, en: /all nodes for 8.hours/ },
      },
      {
        name: 'no number',
        reach: write(/MTTR/, 'acht'),
        says: { de: /„acht“ ist keine Zahl.*8.h/s, en: /“acht” is not a number.*8.h/s },
        isUnlinked: true,
      },
      {
        name: 'impossible',
        reach: async (widget) => {
          await write(/MTTR/, '4 a')(widget);
          await expandSection(widget, /^Definition/);
          await choose(/von Ausfall zu Ausfall|failure to failure/)(widget);
        },
        says: { de: /MTTR muss deshalb kürzer sein als 3.a/, en: /MTTR must be shorter than 3.yr/ },
      },
    ],
  },
  {
    id: 'nines-ruler',
    slug: 'availability/table/',
    first: /52[,.]6|8[,.]76/,
    states: [
      {
        name: 'month',
        reach: choose(/Monat|month/),
        says: { de: /43,8.min Ausfall/, en: /43\.8.min of downtime/ },
      },
      {
        name: 'week',
        reach: choose(/Woche|week/),
        says: { de: /10,1.min Ausfall/, en: /10\.1.min of downtime/ },
      },
      {
        name: 'a flag',
        reach: press(/99[,.]5/),
        says: { de: /43,8.h Ausfall/, en: /43\.8.h of downtime/ },
      },
      {
        name: 'too much',
        reach: write(/^(Verfügbarkeit|Availability)$/, '100'),
        says: { de: /kleiner sein als 100.%/, en: /less than 100.%/ },
      },
    ],
  },
  {
    id: 'timeline-scale',
    slug: 'availability/formula/',
    first: /90[,.]91/,
    states: [
      {
        name: 'split',
        reach: press(/teilen|Split/),
        says: { de: /2 Ausfälle: A.=.90,91.%, MTTF 50.h/, en: /MTTF 50.h/ },
      },
      {
        name: 'quiet',
        reach: press(/entfernen|Remove/),
        says: { de: /kein Ausfall\. A.=.100.%/, en: /no outage\. A/ },
      },
      {
        name: 'server',
        reach: press(/3 (Jahren|years)/),
        says: { de: /2,92.s im Jahr/, en: /2\.92.s per year/ },
      },
      {
        name: 'full',
        reach: async (widget) => {
          for (let i = 0; i < 11; i++) await press(/teilen|Split/)(widget);
        },
        says: { de: /Mehr als 12 Ausfälle/, en: /no more than 12 outages/ },
      },
      {
        name: 'no length',
        reach: write(/Dauer|duration/, '0'),
        says: { de: /größer sein als 0.s/, en: /greater than 0.s/ },
      },
    ],
  },
  {
    id: 'block-builder',
    slug: 'availability/series-parallel/',
    first: /99[,.]79/,
    states: [
      { name: 'dual node', reach: press(/Dual [Nn]ode/), says: { de: /99,887.%/, en: /99\.887.%/ } },
      {
        name: 'group selected',
        reach: async (widget) => {
          await press(/Dual [Nn]ode/)(widget);
          await press(/^parallel.*β/)(widget);
        },
        says: { de: /Anteil der Ausfälle, der alle/, en: /share of failures that hits all/ },
      },
      {
        name: 'failed',
        reach: press(/Ausfallen lassen|Fail it/),
        says: { de: /Dienst steht/, en: /Service is down/ },
        isUnlinked: true,
      },
      { name: 'mean times', reach: choose(/MTTF/), says: { de: /MTTF.*MTTR/s, en: /MTTF.*MTTR/s } },
      {
        name: 'no name',
        reach: write(/^Name$/, ' '),
        says: { de: /Geben Sie einen Namen ein/, en: /Enter a name/ },
      },
    ],
  },
  {
    id: 'wager',
    slug: 'getting-started/arriving/',
    first: /Zwei Server|Two servers/,
    states: [
      {
        name: 'incomplete',
        reach: press(/abgeben|Place your bet/),
        says: { de: /fehlen noch 2 Schätzungen/, en: /2 guesses are still missing/ },
      },
      {
        name: 'placed',
        reach: placeWager,
        says: { de: /3.min.42.s.*Ihre Wette: 3.min/, en: /3.min.42.s.*your bet: 3.min/ },
      },
      {
        name: 'changing',
        reach: async (widget) => {
          await placeWager(widget);
          await press(/ändern|Change/)(widget);
        },
        says: { de: /Sie ändern Ihre Wette/, en: /You are changing your bet/ },
      },
    ],
  },
];

async function placeWager(widget: Locator): Promise<void> {
  const fields = widget.getByRole('textbox');
  for (const [index, guess] of ['3 min', '0'].entries()) await fields.nth(index).fill(guess);
  await press(/abgeben|Place your bet/)(widget);
}

for (const { id, slug, first, states } of WIDGETS) {
  for (const { lang, root } of LANGUAGES) {
    test.describe(`${id} in ${lang}`, () => {
      test('each state shows the expected text and fits 320 px, and in German passes axe and has a link', async ({
        page,
      }) => {
        const widget = await openWidget(page, root + slug, id);
        await expect(widget).toContainText(first);
        for (const state of [undefined, ...states]) {
          const hasBet = await widget
            .getByRole('button', { name: /Wette ändern|Change your bet/ })
            .isVisible();
          await resetWidget(widget);
          if (hasBet)
            await page
              .getByRole('dialog')
              .getByRole('button', { name: /löschen|Delete/ })
              .click();
          await showMore(widget);
          await state?.reach(widget);
          if (state) await expect(widget).toContainText(state.says[lang]);
          // Both languages have the same markup and colours. Their words and widths differ.
          if (lang === 'de')
            await expectNoViolations(page, { within: `#${id}`, state: state?.name ?? 'first' });
          await page.setViewportSize({ width: 320, height: 640 });
          await expectNoSidewaysScroll(page);
          await expectStageFits(widget);
          if (lang === 'de') await page.setViewportSize({ width: 1280, height: 720 });
          if (lang === 'de' && id !== 'wager' && state && !state.isUnlinked) await expectLinkRestores(widget);
        }
      });
    });
  }
}

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('each widget shows its initial result', async ({ page }) => {
    for (const { id, slug, first } of WIDGETS) await expectStill(page, `/en/${slug}`, id, first);
  });
});
