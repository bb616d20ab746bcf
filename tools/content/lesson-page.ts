/** Parses lessons for the content checks: front matter, syntax tree and visible text. */

import { readdirSync, readFileSync } from 'node:fs';
import { parseFrontmatter } from 'astro/markdown';
import { type MdastNode, mdxToMdast } from 'satteri';
import { type Lang, languageFolder, splitLanguage } from '#i18n/language.ts';
import { COURSE, lessonSlug } from '#site/course/course-map.ts';
import { workedText } from '#site/figures/worked/worked-value.ts';
import { workedValue } from '#site/figures/worked/worked-values.ts';

const DOCS = new URL('../../content/docs/', import.meta.url);

export interface Page {
  /** The page's path below the language root, such as `availability/formula`. */
  readonly slug: string;
  readonly lang: Lang;
  readonly source: string;
  readonly frontMatter: Readonly<Record<string, unknown>>;
  readonly tree: MdastNode;
}

export interface Element {
  readonly name: string;
  /** Attributes as written; expressions without their braces. */
  readonly attributes: Readonly<Record<string, string>>;
  readonly node: MdastNode;
}

/** Returns the slugs of all pages in one language, including those that are not lessons. */
export function slugsOf(lang: Lang): readonly string[] {
  const root = new URL(languageFolder(lang), DOCS);
  return readdirSync(root, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.endsWith('.mdx') && splitLanguage(languageFolder(lang) + path).lang === lang)
    .map((path) => path.slice(0, -'.mdx'.length))
    .sort();
}

/** Returns the slugs of all lessons that have a German page, in course order. */
export function lessonSlugs(): readonly string[] {
  const written = new Set(slugsOf('de'));
  return COURSE.flatMap((module) => module.lessons.map((lesson) => lessonSlug(module, lesson))).filter(
    (slug) => written.has(slug),
  );
}

/** Parses MDX text. */
export function parsePage(lang: Lang, slug: string, source: string): Page {
  const tree = mdxToMdast(source, {
    features: { math: true, directive: true, frontmatter: true, smartPunctuation: true },
  });
  return { slug, lang, source, frontMatter: parseFrontmatter(source).frontmatter, tree };
}

export function readPage(lang: Lang, slug: string): Page {
  return parsePage(lang, slug, readFileSync(new URL(`${languageFolder(lang)}${slug}.mdx`, DOCS), 'utf8'));
}

/** Returns all nodes of the given types in a tree, in reading order. */
export function nodesOf(root: MdastNode, types: readonly string[]): readonly MdastNode[] {
  const below = 'children' in root ? root.children.flatMap((child) => nodesOf(child, types)) : [];
  return types.includes(root.type) ? [root, ...below] : below;
}

/** Every component used on the page, in reading order. */
export function elementsOf(root: MdastNode): readonly Element[] {
  return nodesOf(root, ['mdxJsxFlowElement', 'mdxJsxTextElement']).flatMap((node) => {
    if (node.type !== 'mdxJsxFlowElement' && node.type !== 'mdxJsxTextElement') return [];
    const pairs = node.attributes.flatMap((attribute): [string, string][] => {
      if (attribute.type !== 'mdxJsxAttribute') return [];
      const { name, value } = attribute;
      return [[name, typeof value === 'string' ? value : (value?.value ?? '')]];
    });
    return [{ name: node.name ?? '', attributes: Object.fromEntries(pairs), node }];
  });
}

const BLOCKS = new Set(['paragraph', 'heading', 'listItem', 'tableCell', 'mdxJsxFlowElement', 'math']);

/** The text a reader sees, without formulas; subtrees for which `skip` holds are left out. */
export function textOf(
  lang: Lang,
  node: MdastNode,
  skip: (node: MdastNode) => boolean = () => false,
): string {
  if (skip(node)) return '';
  if (node.type === 'text' || node.type === 'inlineCode') return node.value;
  const isElement = node.type === 'mdxJsxFlowElement' || node.type === 'mdxJsxTextElement';
  const [element] = isElement ? elementsOf(node) : [];
  if (element?.name === 'Value') return workedText(lang, workedValue(element.attributes.of ?? ''));
  if (element?.name === 'Command') return element.attributes.line ?? '';
  const inner = 'children' in node ? node.children.map((child) => textOf(lang, child, skip)).join('') : '';
  return `${inner}${BLOCKS.has(node.type) ? '\n' : ''}`;
}

/** The prose of a lesson: no tables, no check questions, no slides. */
export function proseOf(page: Page): string {
  const isNoProse = (node: MdastNode): boolean =>
    node.type === 'table' || isComponent(node, 'Check') || isComponent(node, 'Slide');
  return textOf(page.lang, page.tree, isNoProse);
}

/** Counts the whitespace-separated tokens that contain a letter or a digit. */
export function wordCount(text: string): number {
  return text.split(/\s+/u).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
}

/** Attributes of components that hold sentences. */
const TEXT_ATTRIBUTES = ['why', 'question', 'caption', 'title', 'alt', 'label'];

/** All text on the page, for the typography checks: prose, tables, questions, answers and front matter. */
export function allTextOnPage(page: Page): string {
  const attributes = elementsOf(page.tree).flatMap(({ attributes: given }) => [
    ...TEXT_ATTRIBUTES.flatMap((name) => given[name] ?? []),
    ...literalsIn(given.options ?? ''),
  ]);
  // A guide's program messages are verbatim quotes, so they are not checked.
  const { guide } = page.frontMatter as { guide?: object };
  const frontMatter = { ...page.frontMatter, guide: { ...guide, messages: [] } };
  return [textOf(page.lang, page.tree, isCodeOrCommand), ...attributes, ...stringsIn(frontMatter)].join('\n');
}

/** Whether a node is inline code or a command, which the typography rules do not apply to. */
export function isCodeOrCommand(node: MdastNode): boolean {
  return node.type === 'inlineCode' || isComponent(node, 'Command');
}

/** Whether a node is the MDX component with this name. */
export function isComponent(node: MdastNode, name: string): boolean {
  return (node.type === 'mdxJsxFlowElement' || node.type === 'mdxJsxTextElement') && node.name === name;
}

/** The text of each string literal in a piece of code. */
export function literalsIn(code: string): readonly string[] {
  const literals = code.matchAll(/'((?:[^'\\]|\\.)*)'|"((?:[^"\\]|\\.)*)"|`([^`]*)`/g);
  return [...literals].map(([, single, double, template]) =>
    (single ?? double ?? template ?? '').replace(/\\(.)/g, '$1'),
  );
}

/** All strings in a nested value, except URLs. */
export function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return value.startsWith('http') ? [] : [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}
