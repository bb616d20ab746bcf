import { buildEmbedPages } from '../embed/bare-pages.ts';
import { bundleScript } from './bundle-script.ts';
import { type ClientFiles, islandsOn } from './client-files.ts';
import type { SiteFiles } from './site-files.ts';

const script = (name: string) => bundleScript(new URL(`../embed/${name}.ts`, import.meta.url));

/** Returns a standalone page for each embeddable widget, and the two embedding scripts. */
export async function embedFiles(site: SiteFiles, base: string): Promise<SiteFiles> {
  return new Map([
    ...buildEmbedPages(site, base),
    ['embed.js', await script('host')],
    ['embed/frame.js', await script('frame')],
  ]);
}

/** Marks the islands whose declaration does not allow embedding. They get no embed page, and their menu offers none. */
export const withEmbedMarks = (html: string, client: ClientFiles): string =>
  islandsOn(html, client)
    .filter(({ widget }) => !widget.embed)
    .reduce((page, { tag }) => page.replace(tag, () => tag.replace(/>$/, ' data-no-embed>')), html);
