/** Checks which pages of the course exist. */
import { getCollection } from 'astro:content';

const slugs = new Set((await getCollection('docs')).map((entry) => entry.id));

/** Whether a page exists at this slug below the language root. German is enough: English falls back to it with a notice. */
export function hasPage(slug: string): boolean {
  return slugs.has(slug);
}
