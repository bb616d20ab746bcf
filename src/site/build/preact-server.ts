/** Astro's server renderer for Preact, with a faster check, and support for islands that were rendered beforehand. */
import renderer from '@astrojs/preact/server.js';
import type { NamedSSRLoadedRendererValue } from 'astro';
import { type ComponentType, h, options, type VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { Lang } from '../../i18n/language.ts';
import { LangContext } from '../../widgets/ui/frame/lang.ts';

// Preact needs `translate={false}` in the browser, but leaves it out of the HTML, and hydration adds no attributes.
const { vnode: nextHook } = options;
options.vnode = (vnode: VNode<{ translate?: boolean | 'no' }>) => {
  if (typeof vnode.type === 'string' && vnode.props.translate === false) vnode.props.translate = 'no';
  nextHook?.(vnode);
};

/** The number in a prerendered island's generated ids. Astro numbers a page's other islands from 0. */
const PRERENDERED_ISLAND = 999;

/** Renders HTML for an island's `prerendered` prop. `__m` is where Preact's `useId` looks for the number. */
export const renderIsland = <Props>(root: VNode<Props>): string =>
  renderToString(Object.assign(root, { __m: [PRERENDERED_ISLAND, 0] }));

/** Gives `useLang` the `lang` attribute of a component that a page renders without a script. */
function withLanguage(component: ComponentType, { lang }: { readonly lang?: Lang }): ComponentType {
  if (!lang || typeof component !== 'function') return component;
  return (props) => h(LangContext.Provider, { value: lang }, h(component, props));
}

export default {
  ...renderer,
  // Preact's renderer recognises a component by rendering it once more. An island's file name tells the same.
  async check(component, props, slots, metadata) {
    if (metadata?.componentUrl?.endsWith('.tsx')) return true;
    return renderer.check.call(this, withLanguage(component, props), props, slots, metadata);
  },
  async renderToStaticMarkup(component, props, slots, metadata) {
    const html: unknown = props.prerendered?.html;
    if (typeof html !== 'string')
      return renderer.renderToStaticMarkup.call(this, withLanguage(component, props), props, slots, metadata);
    // Astro would otherwise repeat the HTML in the island's serialised props.
    delete props.prerendered.html;
    return { html, attrs: { 'data-preact-island-id': String(PRERENDERED_ISLAND) } };
  },
} satisfies NamedSSRLoadedRendererValue;
