/** The schema and parser of `content/glossary.yaml`, with error messages for authors. */

import { parseFrontmatter } from 'astro/markdown';
import { z } from 'astro/zod';
import { type Lang, languageFolder } from '#i18n/language.ts';
import { findLesson, readCourse } from '../course/course-map.ts';
import { currentLessonPage } from '../course/merged-lessons.ts';

const requiredText = (what: string) => z.string(`${what} is missing`).min(1, `${what} must not be empty`);

const translation = z.strictObject({
  /** The headword in the glossary. */
  term: requiredText('The term'),
  /** An abbreviation spelt out, or the field the term belongs to. */
  full: requiredText('The full form').optional(),
  /** Every spelling that a text may use, inflections included. */
  forms: z.array(requiredText('A form'), 'A term lists its forms').min(1, 'A term has at least one form'),
  definition: requiredText('The definition').min(30, 'A definition is a whole sentence'),
});

const entry = z.strictObject({
  /** Anchor on the page, the same in both languages. */
  id: z
    .string('A term needs an id')
    .regex(/^[a-z][a-z0-9-]*$/, 'An id has small letters, digits and hyphens'),
  lesson: z
    .string('A term names the lesson that explains it')
    .transform(currentLessonPage)
    .refine((slug) => findLesson(slug) !== undefined, 'No such lesson in the course map'),
  /** Modules in which the word means something else. */
  notIn: z
    .array(z.string().refine((slug) => readCourse().some((module) => module.slug === slug), 'No such module'))
    .optional(),
  de: translation,
  en: translation,
});

export type GlossaryEntry = z.infer<typeof entry>;

/** Describes the first id or spelling that two terms share; undefined if there is none. */
function findDuplicate(entries: readonly GlossaryEntry[]): string | undefined {
  const seen = new Map<string, string>();
  for (const { id, de, en } of entries) {
    const keys = [`the id "${id}"`, ...de.forms.map((form) => `"${form}" in German`)];
    for (const key of [...keys, ...en.forms.map((form) => `"${form}" in English`)]) {
      if (seen.has(key)) return `${key} belongs to ${seen.get(key)} and to ${id}`;
      seen.set(key, id);
    }
  }
  return undefined;
}

/**
 * Reads the glossary.
 * @throws with one line for each mistake: where it is and what was expected
 */
export function parseGlossary(yaml: string): readonly GlossaryEntry[] {
  // Astro's YAML parser only reads front matter, so wrap the whole file as the value of one front matter field.
  const body = yaml.replace(/^(?=.)/gm, '  ');
  const { frontmatter } = parseFrontmatter(`---\nentries:\n${body}\n---\n`);
  const result = z.array(entry).safeParse(frontmatter.entries);
  if (!result.success) {
    const lines = result.error.issues.map(({ path, message }) => {
      const [at, ...rest] = path;
      const id = Array.isArray(frontmatter.entries) ? frontmatter.entries[Number(at)]?.id : undefined;
      return `  ${[id ?? at, ...rest].map(String).join('.')}: ${message}`;
    });
    throw new Error(`content/glossary.yaml:\n${lines.join('\n')}`);
  }
  const clash = findDuplicate(result.data);
  if (clash) throw new Error(`content/glossary.yaml: ${clash}`);
  return result.data;
}

/** Returns the URL path of a term in the glossary. `base` is the site's root, with a slash at both ends. */
export function termPath(base: string, lang: Lang, id: string): string {
  return `${base}${languageFolder(lang)}glossary/#${id}`;
}
