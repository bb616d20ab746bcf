import { readFileSync } from 'node:fs';
import { mdxToJs } from 'satteri';
import { describe, expect, it } from 'vitest';
import { lessonComponents, withImports } from '#site/build/lesson-imports.ts';
import { slidesIn } from '#site/build/slides.ts';
import { withoutSlides } from '#site/build/strip-slides.ts';
import { COURSE, findLesson, lessonSlug } from '#site/course/course-map.ts';
import { COURSE_FILE, parseCourse } from '#site/course/course-schema.ts';
import { lessonOf } from '#site/course/lesson-schema.ts';
import { questionOf } from '#site/quizzes/bank.ts';
import { playSession } from '#site/sessions/play-session.ts';
import {
  elementsOf,
  isComponent,
  lessonSlugs,
  literalsIn,
  nodesOf,
  type Page,
  parsePage,
  proseOf,
  readPage,
  slugsOf,
  textOf,
  wordCount,
} from '#tools/content/lesson-page.ts';
import { lengthProblems, lessonLengths } from '#tools/content/lesson-words.ts';
import { componentSource } from '../support/component-source.ts';
import { docExample } from '../support/doc-examples.ts';
import { examplePage } from './example-pages.ts';

/** Components that count as a picture: framed figures, diagrams and widget wrappers. */
const PICTURES = new Set([
  'Diagram',
  ...[...lessonComponents()]
    .filter(([name]) => !['Check', 'Command', 'Lab', 'PaperLab', 'Session'].includes(name))
    .filter(([, file]) => /<FigureFrame|viewOf\(|client:/.test(componentSource(file)))
    .map(([name]) => name),
]);

function checkLesson(page: Page, planned: ReturnType<typeof findLesson>) {
  const { lang } = page;
  const names = elementsOf(page.tree).map(({ name }) => name);
  const count = (name: string): number => names.filter((one) => one === name).length;

  it('has complete front matter that agrees with the course map', () => {
    const lesson = lessonOf(page.frontMatter);
    expect(lesson?.id).toBe(planned?.lesson.id);
    expect(lesson?.module).toBe(planned?.module.id);
    expect(page.frontMatter.title).toBe(planned?.lesson.title[lang]);
    expect(String(page.frontMatter.description).length).toBeGreaterThanOrEqual(50);
  });

  it('begins with a question', () => {
    expect(names[0]).toBe('Hook');
    const [hook] = elementsOf(page.tree);
    expect(hook && textOf(lang, hook.node)).toMatch(/\?/);
  });

  it('has a summary and two or three questions', () => {
    expect(count('Summary')).toBe(1);
    expect(count('Check')).toBeGreaterThanOrEqual(2);
    expect(count('Check')).toBeLessThanOrEqual(3);
  });

  it('ends with the summary', () => {
    const blocks = page.tree.children.filter((node) => !isComponent(node, 'Slide'));
    expect(blocks.at(-1).name).toBe('Summary');
  });

  it('has alt text for every image', () => {
    const images = nodesOf(page.tree, ['image']).map((node) => (node.type === 'image' ? node.alt : ''));
    const html = elementsOf(page.tree).filter(({ name }) => name === 'img' || name === 'svg');
    expect([...images, ...html.map(({ attributes }) => attributes.alt)].filter((alt) => !alt)).toEqual([]);
  });

  it('has no TODOs, placeholder text or comments', () => {
    expect(page.source).not.toMatch(/TODO|FIXME|TBD|lorem|\{\/\*/i);
  });

  it('links only inside its own language', () => {
    const urls = nodesOf(page.tree, ['link']).map((node) => (node.type === 'link' ? node.url : ''));
    const inside = urls.filter((url) => url.startsWith('/'));
    expect(inside.filter((url) => url.startsWith('/en/') !== (lang === 'en'))).toEqual([]);
  });

  it('passes the language of the page to its figures and widgets', () => {
    const told = elementsOf(page.tree).flatMap(({ attributes }) => attributes.lang ?? []);
    expect(told.filter((one) => one !== lang)).toEqual([]);
  });
}

describe.each(['de', 'en'] as const)('lessons (%s)', (lang) => {
  describe.each(lessonSlugs())('%s', (slug) => checkLesson(readPage(lang, slug), findLesson(slug)));
});

describe.each(['de', 'en'] as const)('the example in the manual (%s)', (lang) => {
  const manual = 'docs/authoring/lessons.md';
  // Cut the course at the example's position, so that later additions do not matter.
  const [start] = readFileSync(COURSE_FILE, 'utf8').split(/^ +- id: (?:L1\.5|M2)\s/m);
  const module = parseCourse(`${start}${docExample(manual, COURSE_FILE)}`).at(-1);
  const lesson = module.lessons.at(-1);
  const slug = lessonSlug(module, lesson);
  const page = examplePage(lang, slug);
  const { source } = page;
  const attributesOf = (component: string) =>
    elementsOf(page.tree).flatMap(({ name, attributes }) => (name === component ? [attributes] : []));

  checkLesson(page, { module, lesson });

  it('compiles with an import for every component, and gives the deck a slide', async () => {
    const { code } = await mdxToJs(withImports(withoutSlides(source), lessonComponents()));
    expect(code).toContain('QuorumFigure.astro');
    expect(code).not.toContain('_missingMdxReference');
    expect(slidesIn(source, slug)).toContain('<Slide lesson="L1.5"');
  });

  it('asks questions of the bank, and its transcript loses quorum', () => {
    for (const { id } of attributesOf('Check')) expect(questionOf(id).lesson).toMatch(/^L1\./);
    const [{ start, lines }] = attributesOf('Session');
    expect(playSession({ start, lines: literalsIn(lines) }, lang).at(-1)?.output).toMatch(/Quorate: +No/);
  });
});

describe.each(['de', 'en'] as const)('overviews of the modules (%s)', (lang) => {
  const opened = COURSE.filter(({ slug }) => slugsOf(lang).includes(`${slug}/index`));

  it('exist for at least two modules', () => expect(opened.length).toBeGreaterThanOrEqual(2));

  it.each(opened)('$id lists its lessons', ({ slug }) => {
    expect(readPage(lang, `${slug}/index`).source).toContain('<ModuleLessons />');
  });
});

describe('the lessons together', () => {
  const pages = lessonSlugs().map((slug) => readPage('de', slug));
  const isDrawn = (page: Page): boolean => elementsOf(page.tree).some(({ name }) => PICTURES.has(name));

  it('have a picture in at least half of all lessons', () => {
    const bare = pages.filter((page) => !isDrawn(page)).map(({ slug }) => slug);
    expect(bare.length, `without a picture: ${bare.join(', ')}`).toBeLessThanOrEqual(pages.length / 2);
  });

  it('have a picture or a widget in at least half of each module', () => {
    const shows = (page: Page): boolean =>
      isDrawn(page) || /src\/widgets\/|<(?:Terminal|LiveDemo)\b/.test(page.source);
    for (const { slug } of COURSE) {
      const written = pages.filter((page) => page.slug.startsWith(`${slug}/`));
      expect(written.filter(shows).length * 2, slug).toBeGreaterThanOrEqual(written.length);
    }
  });

  it('are about equally long in both languages', () => {
    expect(lessonLengths().flatMap(lengthProblems)).toEqual([]);
  });

  it.each([
    ['German that leaves half out', { de: 250, en: 600 }],
    ['a German one alone', { de: 900, en: undefined }],
    ['English that leaves half out', { de: 1000, en: 700 }],
  ])('the length check rejects %s', (_, words) => {
    expect(lengthProblems({ id: 'L1.1', slug: 'probe/probe', words })).not.toEqual([]);
  });

  it('the length check accepts short and long lessons', () => {
    const probe = { id: 'L1.1', slug: 'probe/probe' };
    expect(lengthProblems({ ...probe, words: { de: 300, en: 320 } })).toEqual([]);
    expect(lengthProblems({ ...probe, words: { de: 1500, en: 1490 } })).toEqual([]);
  });

  it('are counted by their visible prose', () => {
    const page = parsePage(
      'de',
      'probe/probe',
      '---\ntitle: x\n---\n\nEin <Value of="formula/server.a" /> Wort $a$.\n\n| a |\n| - |\n| b |\n\n<Check options={[]}>Frage?</Check>\n',
    );
    expect(proseOf(page).trim()).toBe('Ein 99,9696\u202f% Wort .');
    expect(wordCount('Ein 99,9696\u202f% Wort .')).toBe(3);
  });
});
