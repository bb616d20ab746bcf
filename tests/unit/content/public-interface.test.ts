/** The manual offers authors only the entry modules, so that the code behind them can move. */
import { globSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { exportedNames } from '../support/exported-names.ts';

const WIDGET_ENTRY = 'src/widgets/authoring.ts';
const FIGURE_ENTRY = 'src/widgets/figures/authoring.ts';
const ENTRIES = ['src/authoring.ts', WIDGET_ENTRY, FIGURE_ENTRY];
const WIDGET_PAGE = 'docs/code/widgets.md';

/** The places that authors' pages name because authors read them or add to them. Do not extend this list. */
const PLACES = `
  src/course/cards/figures.ts src/course/exam/incidents.ts
  src/course/exercise/checks/ src/course/exercise/facts/ src/course/exercise/ticket-names.ts
  src/course/models/ src/course/models/expand-pool/levels.ts src/course/quiz/question.ts
  src/course/quiz/tags.ts src/course/quiz/templates/ src/my-cluster/lab-check/observable-checks.ts
  src/presenter/slides.ts src/site/components/ src/site/course/lesson-schema.ts
  src/site/course/reading-minutes.ts src/site/figures/ src/site/figures/worked/
  src/site/presenter/pictures/ src/site/sessions/demo-stages.ts src/site/styles/tokens.css
  src/widgets/activities/lab-check/texts.ts`.match(/\S+/g);

const read = (file: string): string => readFileSync(file, 'utf8').replaceAll('\r\n', '\n');
const captures = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, one]) => one);
const proseOf = (page: string): string => read(page).replace(/^(`{3,})[\s\S]*?^\1$/gm, '');

it('the examples import only the entry modules, and texts as `#content/…`', () => {
  const imports = globSync(['docs/**/*.md', '{README,CONTRIBUTING}.md']).flatMap((page) => {
    const blocks = [...read(page).matchAll(/^(`{3,})\w*(?: title="([^"]+)")?\n([\s\S]*?)^\1$/gm)];
    return blocks
      .flatMap(([, , title = '', code]) =>
        captures(code, /(?:from |import[ (])['"]([.#][^'"]+)/g).map((target) =>
          target.startsWith('#') ? target : posix.join(title, '..', target),
        ),
      )
      .filter((file) => !/^#content\/i18n\/.+\.json$/.test(file));
  });
  expect(new Set(imports)).toEqual(new Set(ENTRIES));
});

it("the authors' pages name no further path", () => {
  const pages = [...globSync('docs/authoring/*.md'), WIDGET_PAGE];
  const paths = pages.flatMap((page) => captures(proseOf(page), /(\bsrc\/[\w./-]*[\w/])/g));
  expect(paths.filter((path) => !ENTRIES.includes(path) && !PLACES.includes(path))).toEqual([]);
});

it("the entry module has every shared part that the widgets' page names", () => {
  const shared = globSync('src/widgets/ui/**/*.{ts,tsx}').flatMap((file) =>
    captures(read(file), /^export (?:async )?(?:function|const) (\w+)/gm),
  );
  const named = captures(proseOf(WIDGET_PAGE), /`(\w+)`/g).filter((name) => shared.includes(name));
  expect(named).not.toEqual([]);
  expect(exportedNames(WIDGET_ENTRY)).toEqual(expect.arrayContaining(named));
});

it('the entry module for figures has the whole cast, and the manual lists it', () => {
  const cast = globSync('src/widgets/ui/drawings/cast/*.tsx')
    .flatMap((file) => captures(read(file), /^export (?:function|const) ([A-Z]\w*[a-z]\w*)/gm))
    // The player draws the SVG around a figure.
    .filter((name) => name !== 'Picture');
  expect(cast).toContain('Disk');
  expect(exportedNames(FIGURE_ENTRY)).toEqual(expect.arrayContaining(cast));
  expect(captures(proseOf('docs/code/figures.md'), /`(\w+)`/g)).toEqual(expect.arrayContaining(cast));
});
