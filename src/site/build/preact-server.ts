/** Astro's server renderer for Preact, with a faster check, and support for islands that were rendered beforehand. */
import renderer from '@astrojs/preact/server.js';
import type { NamedSSRLoadedRendererValue, SSRResult } from 'astro';
import { type ComponentType, h, options, type VNode } from 'preact';
import type { Lang } from '#i18n/language.ts';
import { LangContext } from '#widgets/ui/frame/lang.ts';

// Preact needs `translate={false}` in the browser, but leaves it out of the HTML, and hydration adds no attributes.
const { vnode: nextHook } = options;
options.vnode = (vnode: VNode<{ translate?: boolean | 'no' }>) => {
  if (typeof vnode.type === 'string' && vnode.props.translate === false) vnode.props.translate = 'no';
  nextHook?.(vnode);
};

const firstIslands = new WeakMap<SSRResult, ReturnType<typeof renderer.renderToStaticMarkup>>();

/**
 * Astro numbers a page's islands, to keep their generated ids apart. HTML from a plain `renderToString` has the ids of
 * the first one. So each page begins with an empty island, whose attributes a prerendered island then takes.
 */
const firstIslandOf = (page: { readonly result: SSRResult }) =>
  firstIslands.getOrInsertComputed(page.result, () =>
    renderer.renderToStaticMarkup.call(page, () => null, {}, {}),
  );

/** Gives `useLang` the `lang` attribute of a component that a page renders without a script. */
function withLanguage(component: ComponentType, { lang }: { readonly lang?: Lang }): ComponentType {
  if (!lang || typeof component !== 'function') return component;
  return (props) => h(LangContext.Provider, { value: lang }, h(component, props));
}

export default {
  ...renderer,
  // Preact's renderer recognises a component by rendering it once more. An island's file name tells the same.
  async check(this: { readonly result: SSRResult }, component, props, slots, metadata) {
    await firstIslandOf(this);
    if (metadata?.componentUrl?.endsWith('.tsx')) return true;
    return renderer.check.call(this, withLanguage(component, props), props, slots, metadata);
  },
  async renderToStaticMarkup(this: { readonly result: SSRResult }, component, props, slots, metadata) {
    const { attrs } = await firstIslandOf(this);
    const html: unknown = props.prerendered?.html;
    if (typeof html !== 'string')
      return renderer.renderToStaticMarkup.call(this, withLanguage(component, props), props, slots, metadata);
    // Astro would otherwise repeat the HTML in the island's serialised props.
    delete props.prerendered.html;
    return { html, attrs };
  },
} satisfies NamedSSRLoadedRendererValue;
