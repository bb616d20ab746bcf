/** A Markdown plugin that prefixes root-relative links, such as `/zfs/pools/`, with the site's base path. */
import { defineMdastPlugin } from 'satteri';

export function baseLinksPlugin(base: string) {
  const withBase = (url: string) => url.replace(/^\/(?!\/)/, base);
  return defineMdastPlugin({
    name: 'base-links',
    link: (node, context) => context.setField(node, 'url', withBase(node.url)),
    image: (node, context) => context.setField(node, 'url', withBase(node.url)),
    definition: (node, context) => context.setField(node, 'url', withBase(node.url)),
  });
}
