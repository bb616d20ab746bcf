/** Finds every dangerous command that the site shows or describes in words, and the place where it stands. */
import { globSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { parse } from 'yaml';
import { actionsOf } from '#course/how-to/guide.ts';
import { allInstructions } from '#course/how-to/outline.ts';
import { LANGUAGES } from '#i18n/language.ts';
import { loadGuide } from '#site/how-to/files.ts';
import { actionsIn } from '#tools/content/dangerous-actions.ts';
import { dangerousIn, dangerousInProse, kindOf } from '#tools/content/dangerous-commands.ts';
import {
  elementsOf,
  literalsIn,
  parsePage,
  readPage,
  slugsOf,
  stringsIn,
} from '#tools/content/lesson-page.ts';
import { projectFiles } from '../../support/doc-examples.ts';
import { actionsInPage, GUIDES } from './sections.ts';

const read = (path) => readFileSync(path, 'utf8');

export const LIST = parse(read(new URL('list.yaml', import.meta.url)));

const at = (place, commands) => commands.map((command) => ({ place, command }));

/** The commands and instructions in texts. A label or a term is no sentence, and so no instruction. */
const inTexts = (place, texts) => [
  ...at(place, texts.flatMap(dangerousInProse)),
  ...texts
    .filter((text) => /[.!:](\s|$)/.test(text))
    .flatMap(actionsIn)
    .map(({ action, sentence }) => ({ place, command: action, sentence })),
];

/** These attributes hold shell code. The others hold sentences. */
const CODE_ATTRIBUTES = { line: (code) => [code], lines: literalsIn };
/** These select a guide's commands, quote a program or prepare a transcript's cluster. */
const HIDDEN_ATTRIBUTES = ['commands', 'texts', 'before'];

function inAttributes(attributes) {
  return Object.entries(attributes).flatMap(([name, value]) => {
    if (HIDDEN_ATTRIBUTES.includes(name)) return [];
    return CODE_ATTRIBUTES[name]?.(value).flatMap(dangerousIn) ?? dangerousInProse(value);
  });
}

function inNode(node, place) {
  if (node.type === 'inlineCode' || node.type === 'code') return at(place, dangerousIn(node.value));
  if (node.type === 'text') return at(place, dangerousInProse(node.value));
  const { name, attributes = {} } = node.type.startsWith('mdxJsx') ? elementsOf(node)[0] : {};
  const own = name === 'Message' ? `${place}#${attributes.id}` : place;
  return [
    ...at(own, inAttributes(attributes)),
    ...(node.children ?? []).flatMap((child) => inNode(child, own)),
  ];
}

/** Of the front matter, only the causes of a guide's messages give advice. */
export function inPage(page, english = page) {
  const { slug, tree, frontMatter } = page;
  const causes = (frontMatter.guide?.messages ?? []).flatMap(({ cause }) => cause ?? []);
  return [
    ...at(slug, causes.flatMap(dangerousInProse)),
    ...inNode(tree, slug),
    ...actionsInPage(page, english.tree),
  ];
}

function inPages() {
  return slugsOf('en').flatMap((slug) => {
    const english = readPage('en', slug);
    return [...inPage(english), ...inPage(readPage('de', slug), english)];
  });
}

/** The final check that the guides share. Its commands only read. */
const inVerify = () =>
  LANGUAGES.flatMap((lang) => {
    const text = read(`content/how-to/verify.${lang}.mdx`).replace(/^<Played .*/gm, '');
    return inPage(parsePage(lang, 'content/how-to/verify', text));
  });

/** The steps that a guide shows inside `<NotSimulated>`. The matrix plays all others. */
function inUnplayedSteps() {
  return GUIDES.flatMap((id) => {
    const guide = loadGuide(id);
    const commands = allInstructions(guide.unplayed)
      .flatMap((one) => (one.kind === 'play' ? actionsOf(guide, one.step, one.prefixes) : []))
      .flatMap(({ command }) => dangerousIn(command?.text ?? ''));
    return at(`how-to/${id}`, commands);
  });
}

function inInterfaceTexts(filesOf) {
  return filesOf('content/i18n/*.json').flatMap(({ path, text: json }) =>
    Object.entries(JSON.parse(json)).flatMap(([key, text]) =>
      inTexts(`${path.replace(/\.?(de|en)\.json$/, '')}#${key}`, stringsIn(text)),
    ),
  );
}

/** Search terms, old anchors and the recordings' results are no advice. */
const NO_ADVICE = /^content\/(search|old-anchors|conformance)\./;

function inDataFiles(filesOf) {
  return filesOf('content/{*.{yaml,json},quizzes/**/*.yaml}')
    .filter(({ path }) => !NO_ADVICE.test(path))
    .flatMap(({ path, text }) => inTexts(path, stringsIn(parse(text))));
}

function inScripts() {
  const sheet = JSON.parse(read('content/cheat-sheet.json')).sections.flatMap(({ lines }) => lines);
  return [
    ...at('content/cheat-sheet.json', dangerousIn(sheet.map(({ line }) => line).join('\n'))),
    ...globSync('content/nested-lab/*').flatMap((path) => at(path, dangerousIn(read(path)))),
    ...globSync('content/diagrams/*.mmd').flatMap((path) => inTexts(path.split('.')[0], [read(path)])),
  ];
}

function inLabTexts(filesOf) {
  return filesOf('labs/**/{de,en}.yaml').flatMap(({ path, text }) =>
    inTexts(dirname(path), stringsIn(parse(text))),
  );
}

/** The shell and the simulator quote commands in their messages, but give no advice. The pool planner does. */
const PROGRAMS = /^src\/(shell|simulator\/(?!zfs\/planner))/;

/** Finds the string literals that begin with a dangerous command. Only its kind counts, because the rest is computed. */
function inCode(filesOf) {
  return filesOf('{src/**/*.{ts,tsx,astro},labs/**/*.ts}')
    .filter(({ path }) => !PROGRAMS.test(path))
    .flatMap(({ path, text: source }) => {
      const code = source.replace(/^\s*(\/\/|\/?\*).*/gm, '');
      const literals = literalsIn(code.match(/(['"`])[^\n]*?\1/g)?.join() ?? '');
      const commands = literals.filter((text) => text.includes(' ')).flatMap(dangerousIn);
      return at(dirname(path), commands.map(kindOf));
    });
}

/** Scans the texts, data and code that `filesOf` finds: the project's files, or the manual's examples. */
export const inFiles = (filesOf) =>
  [inInterfaceTexts, inDataFiles, inLabTexts, inCode].flatMap((find) => find(filesOf));

export function findDangerousCommands() {
  return [...inPages(), ...inVerify(), ...inUnplayedSteps(), ...inScripts(), ...inFiles(projectFiles)];
}
