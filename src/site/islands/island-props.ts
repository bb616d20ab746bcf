/** Computes the props of a declared widget's island, for the wrapper that `build/wrappers.ts` generates. */
import type { AstroGlobal } from 'astro';
import { type Lang, toLang } from '#i18n/language.ts';

interface Declared {
  readonly tag: string;
  /** The names that the tag's `preset` may have, or an object with those keys. The first is the default. */
  readonly presets?: readonly string[] | object;
  /** Computes further props during the build. */
  readonly prepare?: (lang: Lang, page: AstroGlobal) => object | Promise<object>;
}

export async function islandProps(
  page: AstroGlobal,
  { tag, presets = [], prepare }: Declared,
): Promise<object> {
  const names = Array.isArray(presets) ? presets : Object.keys(presets);
  const { preset = names[0] } = page.props;
  if (names.length > 0 && !names.includes(preset))
    throw new Error(`<${tag}> has no preset "${preset}". Use one of: ${names.join(', ')}.`);
  const lang = toLang(page.locals.starlightRoute.lang);
  return { ...page.props, ...(preset && { preset }), lang, ...(await prepare?.(lang, page)) };
}
