/** Inserts the anchors of `content/old-anchors.yaml` into their pages, where the link validator finds them too. */
import { posix } from 'node:path';
import { satteriHeadingIdsPlugin } from '@astrojs/markdown-satteri';
import { defineHastPlugin, type HastNode, type HastPluginEntry } from 'satteri';
import { splitLanguage } from '#i18n/language.ts';
import {
  anchorProblems,
  isOnOtherPage,
  OLD_ANCHORS_FILE,
  oldAnchorsOf,
  PAGE_END,
  PAGE_TOP,
} from '../course/old-anchors.ts';

/** The page's headings by slug, including those inside components. */
function headingsIn(node: HastNode): [string, HastNode][] {
  if (node.type === 'element' && /^h[1-6]$/.test(node.tagName)) return [[String(node.properties.id), node]];
  return 'children' in node ? node.children.flatMap(headingsIn) : [];
}

const anchorElement = (id: string, dataMovedTo?: string) => ({
  type: 'element' as const,
  tagName: 'div',
  properties: { id, className: ['old-anchor', 'not-content'], dataMovedTo },
  children: [],
});

/** The address is relative, so that it holds under any base path and in both languages. */
function addressOf(target: string, page: string): string | undefined {
  if (!isOnOtherPage(target)) return undefined;
  const [other = '', anchor] = target.split('#');
  return `${posix.relative(page.replace(/\/index$/, ''), other)}/#${anchor}`;
}

const insertAnchors: HastPluginEntry = ({ fileURL }) => {
  const [, path = ''] = /\/content\/docs\/(.+)\.mdx$/.exec(fileURL?.pathname ?? '') ?? [];
  const { lang, rest: page } = splitLanguage(path);
  const anchors = oldAnchorsOf(lang, page);
  if (Object.keys(anchors).length === 0) return null;
  return defineHastPlugin({
    name: 'old-anchors',
    before(root, context) {
      const headings = new Map(headingsIn(root));
      const problems = anchorProblems(anchors, [...headings.keys()]);
      if (problems.length > 0)
        throw new Error(`${OLD_ANCHORS_FILE}, ${page} (${lang}): ${problems.join(' ')}`);
      const elementsFor = (target: string) =>
        (anchors[target] ?? []).map((id) => anchorElement(id, addressOf(target, page)));
      for (const [slug, heading] of headings)
        if (anchors[slug]) context.insertBefore(heading, elementsFor(slug));
      if (anchors[PAGE_TOP]) context.prependChild(root, elementsFor(PAGE_TOP));
      // Without scripts, a link to a moved section ends at the way on.
      const atEnd = [PAGE_END, ...Object.keys(anchors).filter(isOnOtherPage)].flatMap(elementsFor);
      if (atEnd.length === 0) return;
      const summary = root.children.find(
        (node) => node.type === 'mdxJsxFlowElement' && node.name === 'Summary',
      );
      if (summary) context.insertBefore(summary, atEnd);
      else context.appendChild(root, atEnd);
    },
  });
};

/** Astro assigns the ids of headings after all other plugins, so that step is brought forward. */
export const oldAnchorPlugins: readonly HastPluginEntry[] = [satteriHeadingIdsPlugin(), insertAnchors];
