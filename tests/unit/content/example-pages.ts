import { splitLanguage } from '#i18n/language.ts';
import { parsePage } from '#tools/content/lesson-page.ts';
import { exampleFiles } from '../support/doc-examples.ts';

/** The manual's complete lessons and guides. */
export const EXAMPLE_PAGES = exampleFiles('content/docs/**/*.mdx').map(({ path, text }) => {
  const { lang, rest } = splitLanguage(path.slice('content/docs/'.length, -'.mdx'.length));
  return parsePage(lang, rest, text);
});

export const examplePage = (lang, slug) =>
  EXAMPLE_PAGES.find((page) => page.lang === lang && page.slug === slug);
