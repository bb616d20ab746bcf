/** Authors write links from the site's root (`/zfs/pools/`). This puts the sub-path in front of them. */
import { defineMdastPlugin } from 'satteri';

export function baseLinksPlugin(base: string) {
  const withBase = (url: string) => url.replace(/^\/(?!\/)/, base);
  return defineMdastPlugin({
    name: 'base-links',
    link: (node, context) => context.setProperty(node, 'url', withBase(node.url)),
    image: (node, context) => context.setProperty(node, 'url', withBase(node.url)),
    definition: (node, context) => context.setProperty(node, 'url', withBase(node.url)),
  });
}
