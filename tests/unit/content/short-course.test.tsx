/** The core lessons, read in order and without opening a fold. */

import { describe, expect, it } from 'vitest';
import { localQuestion } from '#course/quiz/local-question.ts';
import { LANGUAGES } from '#i18n/language.ts';
import { findLesson } from '#site/course/course-map.ts';
import { GLOSSARY } from '#site/glossary/catalogue.ts';
import { questionOf } from '#site/quizzes/bank.ts';
import { builtPictureQuestion, pictureEntries } from '#site/quizzes/pictures.ts';
import {
  elementsOf,
  lessonSlugs,
  nodesOf,
  parsePage,
  readPage,
  stringsIn,
  textOf,
} from '#tools/content/lesson-page.ts';
import { termOrderProblems, unfoldedBlocks } from '#tools/content/term-order.ts';
import { figureOf, figureView } from '../support/figure-views.tsx';
import { htmlIn } from '../support/language.ts';

const SLUGS = lessonSlugs().filter((slug) => findLesson(slug).lesson.core);

const isFigure = ({ name }) => name.endsWith('Figure');
const unfoldedElements = (page) => unfoldedBlocks(page).flatMap(elementsOf);

function figureText(name, view, lang) {
  const View = figureView(name, view);
  // Commands are literals, like code in the text, so `crm-command` is no use of the term CRM.
  return htmlIn(lang, <View lang={lang} />).replace(/<samp\b.*?<\/samp>|<[^>]*>/g, ' ');
}

const askedQuestion = (id, lang) => builtPictureQuestion(id, lang) ?? localQuestion(questionOf(id), lang);

function questionText(id, lang) {
  const { question, description, options, items, pairs, why, typical, cause } = askedQuestion(id, lang);
  // The ids of a picture's options are not shown, and a snapshot's name is a literal like code.
  const answers = options?.map(({ text, why }) => [text, why]);
  return stringsIn({ question, description, answers, items, pairs, why, typical, cause })
    .join('\n')
    .replace(/`[^`]*`|@\w+/g, '');
}

/** Every point on the talk's slides 5 to 14, as a pattern for German and for English. */
const TALK = {
  5: [
    ['Live-Migration', 'live migration'],
    ['Voraussetzung für Hochverfügbarkeit', 'prerequisite for high availability'],
    ['zentrale Verwaltungsoberfläche', 'central management interface'],
    ['globales Server-Management', 'global server management'],
  ],
  6: [
    [String.raw`\\frac\{\\text\{MTBF\}\}\{\\text\{MTBF\} \+ \\text\{MTTR\}\}`],
    ['Einfache Verfügbarkeit 99,5 % 43,8 h', 'basic availability 99.5 % 43.8 h'],
    ['Erhöhte Verfügbarkeit 99,9 % 8,8 h', 'increased availability 99.9 % 8.8 h'],
    ['Cluster-Verfügbarkeit 99,99 % 0,53 h', 'cluster availability 99.99 % 0.53 h'],
    ['Hochverfügbarkeit 99,999 % 0,08 h', 'high availability 99.999 % 0.08 h'],
  ],
  7: [
    ['Single Node ZFS Dual Node Ceph.Cluster'],
    ['SPoF ja nein nein', 'SPoF yes no no'],
    ['Redundanz Disks Hardware alle Ebenen', 'redundancy disks hardware all levels'],
    ['Wartung mit Downtime im Betrieb im Betrieb', 'maintenance with downtime while running while running'],
    [
      'hohe Wahrscheinlichkeit .* asynchrone .* kein Datendelta',
      'high probability .* asynchronous .* no data delta',
    ],
    ['Einfache Verfügbarkeit Cluster-Verfügbarkeit Hochv', 'basic availability cluster availability high av'],
  ],
  8: [
    ['silent data corruption'],
    ['storage.manager'],
    ['storage.hardware'],
    ['Datenkapazität', 'data capacity'],
    ['RAID-5 write hole'],
    ['viele Fehlerquellen', 'many sources of error'],
  ],
  9: [['Funktionen von ZFS', 'features of ZFS']],
  10: [
    ['Auslastung', 'utilisation'],
    ['Verkleinerung', 'shrinking'],
    ['Erweiterung nur in vdevs', 'expansion only by vdevs'],
  ],
  11: [['ZFS dual.node cluster']],
  12: [['live.demo'], ['Ceph-Clusters mit drei Nodes', 'Ceph cluster with three nodes']],
  '13–14': [
    ['Gonzalez.*Toponce.*dual.node.*cluster file ?system.*cluster manager'],
    ['hyperconverged.*round-?up.*Ceph.*ZFS.*Ceph'],
    [
      'Einrichtung, Hochverfügbarkeit mit Ceph und Ausfalltest',
      'setup, high availability with Ceph, and a failure test',
    ],
  ],
};

describe.each(LANGUAGES)('the core (%s)', (lang) => {
  const pages = SLUGS.map((slug) => readPage(lang, slug));
  const componentText = (name, { id, view }) => {
    if (name === 'Check') return questionText(id, lang);
    return isFigure({ name }) ? figureText(name, view, lang) : '';
  };

  it('explains each glossary term before its text, figures or questions use it', () => {
    expect(termOrderProblems(pages, GLOSSARY, componentText)).toEqual([]);
  });

  it.each(pages)('$slug has a live figure, and no fold that hides a widget', (page) => {
    const figures = unfoldedElements(page).filter(isFigure);
    expect(
      figures.filter(({ name, attributes }) => figureOf(name, attributes.view).texts(lang).ask),
    ).not.toEqual([]);
    const folds = elementsOf(page.tree).filter(({ name }) => name === 'InDepth');
    const folded = folds.flatMap(({ node }) => elementsOf(node)).map(({ name }) => name);
    expect(['InDepth', 'Session', 'Command', 'Stand', 'Ui']).toEqual(expect.arrayContaining(folded));
  });

  it.each(pages)('$slug has its summary before its questions', (page) => {
    const names = unfoldedElements(page).map(({ name }) => name);
    expect(names.filter((name) => name === 'KeyPoint' || name === 'Check')[0]).toBe('KeyPoint');
  });

  it.each(pages)('$slug asks only questions that its unfolded sections answer', (page) => {
    const checks = unfoldedElements(page).filter(({ name }) => name === 'Check');
    const lessons = checks.map(({ attributes }) => askedQuestion(attributes.id, lang).lesson);
    expect(new Set(lessons)).toEqual(new Set([page.frontMatter.id]));
  });

  it.each(pages)('$slug ends with a picture question if it has one', (page) => {
    const own = pictureEntries(lang).flatMap(({ id, lesson }) => (lesson === page.frontMatter.id ? id : []));
    const last = unfoldedElements(page).findLast(({ name }) => name === 'Check');
    expect(own.includes(last.attributes.id)).toBe(own.length > 0);
  });

  it.each(Object.entries(TALK))('has every point of slide %s', (slide, points) => {
    const quotes = pages
      .flatMap(unfoldedElements)
      .filter(({ name, attributes }) => name === 'TalkSlide' && attributes.n === slide)
      .map(({ node }) => node);
    // Slides that consist of a title and a picture are described, not quoted, and a formula stands in the text.
    const described = pages.filter(({ frontMatter }) => String(frontMatter.slide) === slide);
    const blocks = described.flatMap(unfoldedBlocks);
    const text = (quotes.length > 0 ? [...quotes, ...blocks.filter(({ type }) => type === 'math')] : blocks)
      .map((node) => [textOf(lang, node), ...nodesOf(node, ['math']).map(({ value }) => value)].join(' '))
      .join(' ')
      .replace(/\s+/g, ' ');
    for (const [de, en = de] of points) expect(text).toMatch(new RegExp({ de, en }[lang], 'i'));
  });

  it('marks its corrections to the availability table and to the limits of ZFS', () => {
    const notes = (component) =>
      pages
        .flatMap(unfoldedElements)
        .flatMap(({ name, node }) => (name === component ? textOf(lang, node) : []))
        .join('\n');
    expect(notes('Recomputed')).toMatch(/0[.,]88\sh/);
    expect(notes('Stand')).toMatch(/RAIDZ.*zpool attach/);
  });
});

describe('the check of the order of terms', () => {
  const problems = (...texts) => {
    const pages = texts.map(([slug, text]) => parsePage('en', slug, text));
    return termOrderProblems(pages, GLOSSARY, (name) => (name === 'Check' ? 'What is a vdev?' : ''));
  };
  const explanation = ['zfs/basics', 'This is a **vdev**.'];

  it.each([
    ['in the text', 'Add two vdevs.'],
    ['in a compound', 'Add a per-vdev limit.'],
    ['in a table', '| a |\n| - |\n| vdev |'],
    ['in a question', '<Check id="M5-Q21" />'],
  ])('finds a term that comes too early %s', (_, text) => {
    expect(problems(['raid/layers', text], explanation)).toEqual([
      'raid/layers: "vdev" is used before its explanation',
    ]);
    expect(problems(explanation, ['raid/layers', text])).toEqual([]);
  });

  it('accepts a preview and a fold', () => {
    expect(problems(['raid/layers', 'A <Preview>vdev</Preview> comes later.'], explanation)).toEqual([]);
    expect(problems(['raid/layers', '<InDepth title="More">\n\nA vdev.\n\n</InDepth>'])).toEqual([]);
  });

  it('does not count a mention or a fold as the explanation', () => {
    expect(problems(['zfs/basics', 'Add a vdev.'])).toEqual(['zfs/basics: "vdev" is not introduced in bold']);
    const folded = ['zfs/basics', '<InDepth title="More">\n\nA **vdev**.\n\n</InDepth>'];
    expect(problems(folded, ['zfs/pools', 'Add a vdev.'])).toHaveLength(1);
  });
});
