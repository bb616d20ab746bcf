/** The first use of a glossary term in a lesson becomes a link to the glossary that shows the definition on hover and focus. */

import { defineMdastPlugin, type MdastNode, type MdastPluginEntry } from 'satteri';
import { type Lang, splitLanguage } from '#i18n/language.ts';
import { findLesson } from '../course/course-map.ts';
import { type GlossaryEntry, parseGlossary, termPath } from '../glossary/entry.ts';
import { createFirstUseTracker, type FirstUseTracker, type Piece } from '../glossary/first-uses.ts';
import { siteTexts } from '../lang.ts';
import { contentFile } from './content-file.ts';

const readGlossary = contentFile('content/glossary.yaml', parseGlossary);

/** Nodes whose text is prose. Headings, links, code, formulas, tables and bold text, which often names a button, get no marks. */
const PROSE = new Set(['root', 'paragraph', 'list', 'listItem', 'blockquote', 'emphasis']);
/** Components whose body is the lesson's own prose. */
const PROSE_COMPONENTS = new Set(['Hook', 'Stand', 'Recomputed', 'Preview']);

/** Language and slug of a lesson's source file; undefined for any other page. */
export function lessonAt(file: URL | undefined): { readonly lang: Lang; readonly slug: string } | undefined {
  const [, path = ''] = /\/content\/docs\/(.+)\.mdx$/.exec(file?.pathname ?? '') ?? [];
  const { lang, rest: slug } = splitLanguage(path);
  return findLesson(slug) ? { lang, slug } : undefined;
}

type Phrasing = Extract<MdastNode, { type: 'text' | 'mdxJsxTextElement' }>;

function element(name: string, attributes: Readonly<Record<string, string>>, children: Phrasing[]): Phrasing {
  return {
    type: 'mdxJsxTextElement',
    name,
    attributes: Object.entries(attributes).map(([key, value]) => ({
      type: 'mdxJsxAttribute',
      name: key,
      value,
    })),
    children,
  };
}

/** The text of a term's tooltip. A preview also names the lesson that will explain the term. */
function tooltipOf(entry: GlossaryEntry, lang: Lang, isPreview: boolean): string {
  const { full, definition } = entry[lang];
  const meaning = full ? `${full}: ${definition}` : definition;
  const title = findLesson(entry.lesson)?.lesson.title[lang];
  return isPreview && title ? `${meaning} ${siteTexts(lang)('glossary.preview', { title })}` : meaning;
}

/**
 * Builds a term's link. It needs no JavaScript: CSS shows the tooltip, and screen readers get it as the description.
 */
function mark(base: string, lang: Lang, text: string, id: string, words: string) {
  const tip = `term-${id}`;
  return element('span', { class: 'gloss' }, [
    element('a', { class: 'gloss-word', href: termPath(base, lang, id), 'aria-describedby': tip }, [
      { type: 'text', value: text },
    ]),
    element('span', { class: 'gloss-tip', role: 'tooltip', id: tip, 'data-pagefind-ignore': 'all' }, [
      { type: 'text', value: words },
    ]),
  ]);
}

/** Calls `replace` for every text of the prose that holds a first use. */
function walk(
  node: MdastNode,
  uses: FirstUseTracker,
  replace: (text: MdastNode, pieces: readonly Piece[], isPreview: boolean) => void,
  isPreview = false,
) {
  if (node.type === 'heading') uses.startSection();
  if (node.type === 'paragraph') uses.startParagraph();
  if (node.type === 'text') {
    const pieces = uses.split(node.value);
    if (pieces.some(({ entry }) => entry)) replace(node, pieces, isPreview);
  }
  const isProse =
    PROSE.has(node.type) ||
    (node.type === 'mdxJsxFlowElement' && PROSE_COMPONENTS.has(node.name ?? '')) ||
    (node.type === 'mdxJsxTextElement' && PROSE_COMPONENTS.has(node.name ?? ''));
  if (!isProse || !('children' in node)) return;
  const previews = isPreview || ('name' in node && node.name === 'Preview');
  for (const child of node.children) walk(child, uses, replace, previews);
}

/** Marks the terms of each lesson; other pages stay as they are. */
export function glossaryPlugin(base = '/'): MdastPluginEntry {
  return ({ fileURL }) => {
    const lesson = lessonAt(fileURL);
    if (!lesson) return null;
    return defineMdastPlugin({
      name: 'glossary',
      before(root, context) {
        walk(
          root,
          createFirstUseTracker(readGlossary(), lesson.lang, lesson.slug),
          (text, pieces, isPreview) =>
            context.replaceNode(
              text,
              pieces.map(({ text: value, entry }) =>
                entry
                  ? mark(base, lesson.lang, value, entry.id, tooltipOf(entry, lesson.lang, isPreview))
                  : { type: 'text', value },
              ),
            ),
        );
      },
    });
  };
}
