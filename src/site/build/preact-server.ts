/** Preact's server renderer recognises a component by rendering it once more. An island's file name tells the same. */
import renderer from '@astrojs/preact/server.js';
import type { NamedSSRLoadedRendererValue } from 'astro';

export default {
  ...renderer,
  async check(component, props, slots, metadata) {
    if (metadata?.componentUrl?.endsWith('.tsx')) return true;
    return renderer.check.call(this, component, props, slots, metadata);
  },
} satisfies NamedSSRLoadedRendererValue;
