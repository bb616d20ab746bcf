/** Reads `content/old-anchors.yaml`, which says where links to renamed or removed headings lead. */
import { existsSync } from 'node:fs';
import { z } from 'astro/zod';
import { parse } from 'yaml';
import { LANGUAGES, type Lang, languageFolder } from '#i18n/language.ts';
import { contentFile } from '../build/content-file.ts';

export const OLD_ANCHORS_FILE = 'content/old-anchors.yaml';
/** Targets that every page has: the start and the end of its text. */
export const PAGE_TOP = '_top';
export const PAGE_END = '_end';

/** Whether a target is on another page, such as `zfs/pools#quotas`. */
export const isOnOtherPage = (target: string): boolean => target.includes('#');

/** The old slugs of one page, by the target that they lead to. */
export type PageAnchors = Readonly<Record<string, readonly string[]>>;

const slugs = z.array(z.string().regex(/^[^\s#]+$/, 'A slug has no spaces and no #'));
const schema = z.record(z.string(), z.partialRecord(z.enum(LANGUAGES), z.record(z.string(), slugs)));

/** @throws Error with a message for the author when the text is malformed or names a page that does not exist */
export function parseOldAnchors(text: string): z.infer<typeof schema> {
  // The parser does not end a line at a lone CR, and would take the whole file for its first comment.
  const { data, error } = schema.safeParse(parse(text.replace(/\r\n?/g, '\n')) ?? {});
  if (error) throw new Error(`${OLD_ANCHORS_FILE}:\n${z.prettifyError(error)}`);
  for (const [page, byLanguage] of Object.entries(data))
    for (const lang of LANGUAGES) {
      const file = `content/docs/${languageFolder(lang)}${page}.mdx`;
      if (byLanguage[lang] && !existsSync(file))
        throw new Error(`${OLD_ANCHORS_FILE} lists the page '${page}', but ${file} does not exist.`);
    }
  return data;
}

export const readOldAnchors = contentFile(OLD_ANCHORS_FILE, parseOldAnchors);

/** @param page The page's file without language folder and extension, such as `zfs/pools`. */
export function oldAnchorsOf(lang: Lang, page: string): PageAnchors {
  return readOldAnchors()[page]?.[lang] ?? {};
}

/** Where an old slug leads. Undefined if it is not listed. */
export function targetOf(anchors: PageAnchors, oldSlug: string): string | undefined {
  return Object.keys(anchors).find((target) => anchors[target]?.includes(oldSlug));
}

/** What is wrong with a page's old anchors, given the slugs of its current headings. */
export function anchorProblems(anchors: PageAnchors, headings: readonly string[]): readonly string[] {
  const targets = [PAGE_TOP, ...headings, PAGE_END];
  const oldSlugs = Object.values(anchors).flat();
  return [
    ...Object.keys(anchors)
      .filter((target) => !targets.includes(target) && !isOnOtherPage(target))
      .map(
        (target) =>
          `The heading '${target}' no longer exists. List it and its old slugs under one of: ${targets.join(', ')}.`,
      ),
    ...oldSlugs
      .filter((slug) => targets.includes(slug))
      .map((slug) => `The old slug '${slug}' is also a current one. Remove it from the list.`),
    ...oldSlugs
      .filter((slug, index) => oldSlugs.indexOf(slug) !== index)
      .map((slug) => `The old slug '${slug}' is listed twice.`),
  ];
}
