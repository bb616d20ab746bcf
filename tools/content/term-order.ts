/** Walks lessons in order, and finds the glossary terms that they use before explaining them. */
import type { MdastNode } from 'satteri';
import type { Lang } from '#i18n/language.ts';
import type { GlossaryEntry } from '#site/glossary/entry.ts';
import { elementsOf, isCodeOrCommand, isComponent, nodesOf, type Page, textOf } from './lesson-page.ts';

/** Returns the text that a component without children shows, such as a figure's captions or a question. */
export type ComponentText = (name: string, attributes: Readonly<Record<string, string>>) => string;

/** Whether a reader can miss this node: folds and slides. */
function isOptional(node: MdastNode): boolean {
  return isComponent(node, 'InDepth') || isComponent(node, 'Slide');
}

/** What a figure contains opens only under "More controls". */
function withoutMoreControls(node: MdastNode): MdastNode {
  return node.type === 'mdxJsxFlowElement' && node.name?.endsWith('Figure')
    ? { ...node, children: [] }
    : node;
}

/** The page's top-level blocks that every reader sees. */
export function unfoldedBlocks({ tree }: Page): readonly MdastNode[] {
  return 'children' in tree ? tree.children.filter((node) => !isOptional(node)).map(withoutMoreControls) : [];
}

/** Returns a function that lists the terms in a text. It also finds a term in a compound such as "ZFS-Mirror". */
function termFinder(entries: readonly GlossaryEntry[], lang: Lang): (text: string) => GlossaryEntry[] {
  const byForm = new Map(
    entries.flatMap((entry) => entry[lang].forms.map((form) => [form.toLowerCase(), entry] as const)),
  );
  const forms = [...byForm.keys()].sort((a, b) => b.length - a.length).map(RegExp.escape);
  const pattern = new RegExp(`(?<![\\p{L}\\p{N}_])(?:${forms.join('|')})(?![\\p{L}\\p{N}_])`, 'giu');
  return (text) => (text.match(pattern) ?? []).flatMap((form) => byForm.get(form.toLowerCase()) ?? []);
}

/**
 * Lists each term that a page uses although neither it nor an earlier page explains it, unless the page marks it with
 * `<Preview>`. A page explains the terms that the glossary assigns to it, and must set each in bold.
 */
export function termOrderProblems(
  pages: readonly Page[],
  entries: readonly GlossaryEntry[],
  componentText: ComponentText,
): readonly string[] {
  const explained = new Set<GlossaryEntry>();
  return pages.flatMap((page) => {
    const { lang, slug } = page;
    const findTerms = termFinder(entries, lang);
    const termsIn = (nodes: readonly MdastNode[]) =>
      nodes.flatMap((node) => findTerms(textOf(lang, node, isCodeOrCommand)));
    const blocks = unfoldedBlocks(page);
    const elements = blocks.flatMap(elementsOf);
    const bold = termsIn(blocks.flatMap((block) => nodesOf(block, ['strong'])));
    const previews = termsIn(elements.filter(({ name }) => name === 'Preview').map(({ node }) => node));
    const used = new Set([
      ...termsIn(blocks),
      ...elements.flatMap(({ name, attributes }) => findTerms(componentText(name, attributes))),
    ]);
    const own = [...used].filter((entry) => entry.lesson === slug);
    const needless = previews.filter((entry) => explained.has(entry) || entry.lesson === slug);
    for (const entry of own) explained.add(entry);
    const report = (found: readonly GlossaryEntry[], problem: string) =>
      found.map((entry) => `${slug}: "${entry[lang].term}" ${problem}`);
    return [
      ...report(
        [...used].filter((entry) => !explained.has(entry) && !previews.includes(entry)),
        'is used before its explanation',
      ),
      ...report(
        own.filter((entry) => !bold.includes(entry)),
        'is not introduced in bold',
      ),
      ...report(needless, 'is marked as a preview, but is already explained'),
    ];
  });
}
