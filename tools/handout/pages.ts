/** The built pages of the course, put together as one document that can be printed. */

import { readFileSync } from 'node:fs';
import { type Lang, languageFolder } from '#i18n/language.ts';
import { COURSE, lessonSlug } from '#site/course/course-map.ts';

/** Where `npm run build` puts the site. */
export const SITE = new URL('../../dist/', import.meta.url);

const SCRIPT = /<script\b[\s\S]*?<\/script>/gi;
const STYLE = /<link[^>]*rel="stylesheet"[^>]*>|<style\b[\s\S]*?<\/style>/gi;

interface Page {
  readonly address: string;
  readonly styles: readonly string[];
  /** The HTML inside `<main>`. */
  readonly content: string;
}

function readPage(lang: Lang, slug: string): Page {
  const address = `${languageFolder(lang)}${slug}/`;
  const html = readFileSync(new URL(`${address}index.html`, SITE), 'utf8').replace(SCRIPT, '');
  const content = /<main\b[^>]*>([\s\S]*)<\/main>/.exec(html)?.[1];
  if (content === undefined)
    throw new Error(`${address} has no main part. Build the site again: npm run build`);
  return { address: `/${address}`, styles: html.match(STYLE) ?? [], content };
}

const article = (page: Page, level: number) =>
  `<article data-address="${page.address}" data-level="${level}">${page.content}</article>`;

function documentOf(lang: Lang, title: string, pages: readonly Page[], body: string): string {
  const styles = [...new Set(pages.flatMap((page) => page.styles))].join('\n');
  const head = `<meta charset="utf-8"><title>${title}</title>${styles}`;
  return `<!doctype html><html lang="${lang}" data-theme="light"><head>${head}</head><body>${body}</body></html>`;
}

/**
 * Returns an HTML document with every module overview and lesson in reading order, each in an `<article>` with its
 * URL in `data-address`.
 */
export function courseDocument(lang: Lang): string {
  const chapters = COURSE.map((module) => ({
    overview: readPage(lang, module.slug),
    lessons: module.lessons.map((lesson) => readPage(lang, lessonSlug(module, lesson))),
  }));
  const body = chapters.map(({ overview, lessons }) =>
    [article(overview, 1), ...lessons.map((lesson) => article(lesson, 2))].join('\n'),
  );
  const pages = chapters.flatMap(({ overview, lessons }) => [overview, ...lessons]);
  return documentOf(lang, 'Quorate', pages, body.join('\n'));
}
