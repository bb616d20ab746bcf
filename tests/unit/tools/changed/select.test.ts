import { describe, expect, it } from 'vitest';
import { explainSelection } from '../../../../tools/test/changed/explain.ts';
import { readProject } from '../../../../tools/test/changed/project.ts';
import { findDoubt, select } from '../../../../tools/test/changed/select.ts';
import { chosenStages } from '../../../../tools/test/suites.ts';
import { SMALL_PROJECT } from './small-project.ts';

const project = readProject(new Map(Object.entries(SMALL_PROJECT)));

/** By default, the change adds a statement, which is also a line of text. */
function changeOf(path: string, edit = (text: string): string | undefined => `${text}\nchange();`) {
  const before = project.files.get(path);
  return { path, before, after: edit(before ?? '') };
}

function chosenFor(...changes) {
  const selection = select(
    changes.map((change) => (typeof change === 'string' ? changeOf(change) : change)),
    project,
  );
  const names = (chosen) => [...chosen.keys()].map((name) => /([\w-]+)(\.[\w.]+)?$/.exec(name)[1]).sort();
  return {
    ...selection,
    unit: names(selection.unitTests),
    browser: names(selection.browserTests),
    release: names(selection.releaseTests),
  };
}

const ALL_BROWSER_TESTS = ['deck', 'dial', 'guide', 'html', 'lab', 'plain'];

describe('code', () => {
  it('reaches the tests that import it by any route, and the pages that show it', () => {
    expect(chosenFor('src/course/sum.ts')).toMatchObject({
      unit: ['dial', 'sum'],
      browser: ['dial', 'html'],
      release: [],
    });
  });

  it.each([
    ['a style sheet behind another', 'src/widgets/dial/needle.css'],
    ['interface texts', 'content/i18n/dial.de.json'],
    ['a module that is loaded on demand', 'src/widgets/dial/details.ts'],
    ['a worker', 'src/widgets/worker.ts'],
    ["a component's script", 'src/site/client/dial.ts'],
  ])('%s reaches the page of its widget', (_, path) => {
    expect(chosenFor(path).browser).toEqual(['dial', 'html']);
  });

  it('a deleted file reaches what still imports it', () => {
    const files = new Map(project.files);
    files.delete('src/course/sum.ts');
    const { unitTests } = select([changeOf('src/course/sum.ts', () => undefined)], readProject(files));
    expect([...unitTests.keys()]).toContain('tests/unit/sum.test.ts');
  });

  it('a file of types reaches only the type checks', () => {
    const chosen = chosenFor('src/course/types.ts');
    expect(chosen).toMatchObject({ unit: [], browser: [] });
    expect(chosen.skippedChecks).not.toContain('types');
    expect(chosen.skippedChecks).not.toContain('types of components');
  });

  it('a new comment or type runs no test of the code', () => {
    const edit = (text) => `/** Adds. */\n${text.replace('(a, b)', '(a: number, b: number)')}`;
    expect(chosenFor(changeOf('src/course/sum.ts', edit))).toMatchObject({ unit: [], browser: [] });
  });

  it('a syntax error counts as changed code', () => {
    expect(chosenFor(changeOf('src/course/sum.ts', (text) => `${text} (`)).unit).toContain('sum');
  });

  it.each([
    'src/site/page/Footer.astro',
    'src/site/styles/page.css',
    'public/favicon.svg',
    'astro.config.mjs',
  ])('%s reaches every page, and so the release tests', (path) => {
    expect(chosenFor(path)).toMatchObject({ browser: ALL_BROWSER_TESTS, release: ['nginx', 'scorm'] });
  });

  it('a figure reaches its page without a file for its component', () => {
    expect(chosenFor('src/widgets/figures/pool/PoolFigures.tsx').browser).toEqual(['html', 'plain']);
  });

  it("a slide's component reaches the decks, but not the lesson", () => {
    expect(chosenFor('src/site/components/Chart.astro')).toMatchObject({
      browser: ['deck', 'html'],
      release: ['nginx'],
    });
  });

  it('a script that is only packaged reaches the release tests', () => {
    expect(chosenFor('src/site/lms/launch.ts')).toMatchObject({ browser: [], release: ['nginx', 'scorm'] });
  });
});

describe('content', () => {
  const LESSON = 'content/docs/en/zfs/plain.mdx';

  it("a lesson's text reaches its page and the tests that read lessons", () => {
    expect(chosenFor(LESSON)).toMatchObject({ unit: ['wording'], browser: ['html', 'plain'], release: [] });
  });

  it('its slides also reach the decks, and its title every page', () => {
    const edited = (old, text) => chosenFor(changeOf(LESSON, (mdx) => mdx.replace(old, text))).browser;
    expect(edited('<Chart />', 'Text')).toEqual(['deck', 'html', 'plain']);
    expect(edited('title: Plain', 'title: Simple')).toEqual(ALL_BROWSER_TESTS);
  });

  it('a data file reaches the users of its reader', () => {
    expect(chosenFor('content/marks.yaml').browser).toEqual(['dial', 'html']);
  });

  it('a data file without a known reader reaches every page', () => {
    expect(chosenFor('content/other.yaml').browser).toEqual(ALL_BROWSER_TESTS);
  });

  it('the manual reaches only its own test', () => {
    const chosen = chosenFor('docs/code/formats.md');
    expect(chosen).toMatchObject({ unit: ['manual'], browser: [], release: [] });
    expect(chosen.skippedChecks).toEqual(expect.arrayContaining(['types', 'unused code', 'spelling']));
  });
});

describe('exercises', () => {
  it('a lab reaches the tests that name it or play all, its page and the lesson that shows it', () => {
    expect(chosenFor('labs/pull-plug/de.yaml')).toMatchObject({
      unit: ['every-lab', 'pull-plug', 'wording'],
      exercises: ['pull-plug'],
      browser: ['dial', 'html', 'lab'],
    });
  });

  it.each(['labs/how-to/unlock/exercise.yaml', 'content/docs/how-to/unlock.mdx'])(
    '%s reaches neither the tests nor the pages of a lab',
    (path) => {
      const chosen = chosenFor(path);
      expect(chosen).toMatchObject({ exercises: ['how-to/unlock'], browser: ['guide', 'html'] });
      expect(chosen.unit).toContain('every-lab');
      expect(chosen.unit).not.toContain('pull-plug');
    },
  );

  it('plays all of them if their code has changed too, but not for a change of the manual', () => {
    const lab = 'labs/pull-plug/de.yaml';
    expect(chosenFor(lab, 'src/site/exercises/index.ts').exercises).toBeUndefined();
    expect(chosenFor(lab, 'docs/code/formats.md').exercises).toEqual(['pull-plug']);
  });
});

describe('tests', () => {
  it('a setup file reaches every unit test', () => {
    expect(chosenFor('tests/seed.ts').unit).toEqual([
      'dial',
      'every-lab',
      'manual',
      'pull-plug',
      'sum',
      'wording',
    ]);
  });

  it('a helper reaches the browser tests that import it, and the others are named to be skipped', () => {
    const chosen = chosenFor('tests/browser/support/deck.ts');
    expect(chosen.browser).toEqual(['deck']);
    expect(chosen.skippedBrowserTests).toContain('pages.spec.ts › dial');
    expect(chosen.skippedBrowserTests).not.toContain('deck.spec.ts › deck');
  });

  it('a file of browser tests whose pages are unknown runs whenever the site changes', () => {
    const files = new Map(project.files).set('tests/browser/new.spec.ts', '');
    const { browserTests } = select([changeOf('src/course/sum.ts')], readProject(files));
    expect(browserTests.has('tests/browser/new.spec.ts')).toBe(true);
  });
});

it('checks the layers only if an import has changed', () => {
  const skipsLayers = (added) =>
    chosenFor(changeOf('src/course/sum.ts', (text) => text + added)).skippedChecks.includes(
      'layers and import cycles',
    );
  const added = [
    'run();',
    "import '../widgets/worker.ts';",
    "import 'preact';",
    "import type { A } from './a.ts';",
  ];
  expect(added.map(skipsLayers)).toEqual([true, false, false, false]);
});

it('lints the changed files alone, unless the rules have changed or a name would need quotes', () => {
  expect(chosenFor('src/course/sum.ts').lintedFiles).toEqual(['src/course/sum.ts']);
  expect(chosenFor('src/course/sum.ts', 'biome.json').lintedFiles).toEqual([]);
  expect(chosenFor('src/course/sum.ts', 'src/a copy.ts').lintedFiles).toEqual([]);
});

it.each([
  ['package-lock.json', 'every test depends on package-lock.json'],
  ['.env', 'it is not known what uses .env'],
  ['LICENSE', undefined],
])('the doubt about %s is: %s', (path, reason) => {
  expect(findDoubt([changeOf(path)], project)).toBe(reason);
});

it('says why it has chosen a test', () => {
  const chosen = chosenFor('src/widgets/dial/needle.css');
  expect(explainSelection(chosen, false)).toContain(
    'Browser tests: 2 tests\n  2 for src/widgets/dial/needle.css, which shows on the page /zfs/dial/\n',
  );
  expect(explainSelection(chosen, true)).toContain('needle.css → src/widgets/dial/dial.css → ');
});

it('lists each chosen test once', () => {
  const chosen = chosenFor('src/course/sum.ts');
  const list = explainSelection(chosen, true);
  const mentions = [...chosen.unitTests.keys()].map((test) => list.split(test).length - 1);
  expect(new Set(mentions)).toEqual(new Set([1]));
});

it.each([
  ['docs/code/formats.md', ['checks', 'chosen unit tests']],
  [
    'labs/pull-plug/de.yaml',
    ['checks', 'chosen unit tests', 'chosen sweeps', 'site', 'chosen browser tests'],
  ],
  [
    'tests/release/scorm.spec.ts',
    expect.arrayContaining(['npm archive from a git URL', 'chosen release tests']),
  ],
])('runs only the steps that %s needs', (path, names) => {
  const steps = chosenStages(chosenFor(path), 'skipped.txt').flat(2);
  expect(steps.map(({ name }) => name)).toEqual(names);
});
