/** Adds the head tags that depend on the page or on the course. */
import { defineRouteMiddleware } from '@astrojs/starlight/route-data';
import formulaStyles from 'katex/dist/katex.min.css?url';
import { SUCCESSORS_META } from '#course/progress/merged-lessons.ts';
import { inlineScript } from './build/bundle-script.ts';
import { lessonOf } from './course/lesson-schema.ts';
import { recordSuccessors } from './course/merged-lessons.ts';
import { MESSAGES_SLUG } from './how-to/messages.ts';
import { pagePath, toLang } from './lang.ts';
import { replacesSidebar, slugOf } from './navigation/sections.ts';
import { PREVIEW_SIZE, previewOf, previewPath, previewTexts } from './page/link-preview.ts';
import { searchTitleOf } from './page/search-title.ts';
import { TERMS_SEPARATOR } from './search/index-file.ts';

export const onRequest = defineRouteMiddleware(async ({ locals: { starlightRoute }, site, url }) => {
  const lang = toLang(starlightRoute.lang);
  const slug = slugOf(url);
  if (replacesSidebar(slug)) starlightRoute.hasSidebar = false;
  const title = searchTitleOf(slug, starlightRoute.entry.data, lang);
  for (const tag of starlightRoute.head) {
    if (tag.tag === 'title') tag.content = `${title} | ${starlightRoute.siteTitle}`;
    if (tag.attrs?.property === 'og:title') tag.attrs.content = title;
  }
  starlightRoute.head.push({ tag: 'script', content: await inlineScript('src/site/client/head.ts') });
  const preview = previewOf(slug);
  for (const [property, content] of Object.entries({
    'og:image': (site?.origin ?? '') + import.meta.env.BASE_URL + previewPath(preview, lang),
    'og:image:width': String(PREVIEW_SIZE.width),
    'og:image:height': String(PREVIEW_SIZE.height),
    'og:image:alt': previewTexts(lang)(`${preview}.alt`),
  }))
    starlightRoute.head.push({ tag: 'meta', attrs: { property, content } });
  const href = `${pagePath(lang, '')}manifest.webmanifest`;
  starlightRoute.head.push({ tag: 'link', attrs: { rel: 'manifest', href } });
  // As a file of its own, the build can take it out of the pages that have no formula.
  starlightRoute.head.push({ tag: 'link', attrs: { rel: 'stylesheet', href: formulaStyles } });
  const successors = JSON.stringify(recordSuccessors());
  starlightRoute.head.push({ tag: 'meta', attrs: { name: SUCCESSORS_META, content: successors } });
  const { guide } = starlightRoute.entry.data;
  if (guide) {
    const content = [...guide.messages.map(({ text }) => text), ...guide.terms].join(TERMS_SEPARATOR);
    starlightRoute.head.push({ tag: 'meta', attrs: { name: 'keywords', content } });
  }
  // Flag lesson pages, where interactive widgets start in a different state. A script sets the flag, so that widgets
  // keep their static picture if JavaScript is off. The error messages share the layout, with contents beside the text.
  if (lessonOf(starlightRoute.entry.data) || starlightRoute.id.endsWith(MESSAGES_SLUG))
    starlightRoute.head.push({ tag: 'script', content: "document.documentElement.dataset.lessonPage=''" });
  if (/(^|\/)tools\/(vdev|pool)-/.test(starlightRoute.id))
    starlightRoute.head.push({
      tag: 'script',
      content: "if(location.hash.includes('='))document.documentElement.dataset.linkedPool=''",
    });
});
