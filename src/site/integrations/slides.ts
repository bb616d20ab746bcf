/**
 * The slides of the deck stand in the lessons, between `<Slide …>` and `</Slide>`. For the presenter's pages each
 * lesson with slides has a twin, `table.slides.mdx`, that holds nothing else; it exists only in the bundler.
 */

import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseFrontmatter } from 'astro/markdown';
import { LANGUAGES, languageFolder } from '../../availability/notation/language.ts';
import type { Lang } from '../../widgets/ui/frame/texts.ts';
import { lessonSlug, readCourse } from '../course-map.ts';
import { COURSE_FILE } from '../course-schema.ts';
import { withImports } from './lesson-imports.ts';

const DOCS = new URL('../../../content/docs/', import.meta.url);
const LIST = 'virtual:quorate-slides';
const TALK_LIST = `${LIST}/talk`;
const SLIDE = /^<Slide\b[\s\S]*?^<\/Slide>$/gm;
const IMPORT = /^import\s.+$/gm;

const part = (file: string) => fileURLToPath(new URL(`../presenter/${file}.astro`, import.meta.url));
const PARTS = new Map(['Slide', 'Notes', 'Cue'].map((name) => [name, part(name)] as const));

/** A lesson as it is read: without its slides. */
export function withoutSlides(lesson: string): string {
  return lesson.replace(/\r\n/g, '\n').replace(SLIDE, '');
}

/** What a lesson gives to the deck: its own imports and its slides, which say where they come from; else undefined. */
export function slidesIn(lesson: string, slug: string): string | undefined {
  const text = lesson.replace(/\r\n/g, '\n');
  const slides = text.match(SLIDE);
  if (!slides) return undefined;
  const { id, module } = parseFrontmatter(text).frontmatter;
  const place = `<Slide lesson="${id}" module="${module}" slug="${slug}"`;
  const body = slides
    .join('\n\n')
    .replace(/^<Slide\b/gm, place)
    .replace(/^<Notes>/gm, '<Notes slot="notes">');
  const imports = (text.match(IMPORT) ?? []).filter((line) => {
    const name = /^import\s+(\w+)/.exec(line)?.[1];
    return name !== undefined && new RegExp(`<${name}\\b`).test(body);
  });
  return `${imports.join('\n')}\n\n${body}\n`;
}

interface Twin {
  readonly lang: Lang;
  readonly slug: string;
  /** The lesson that it is made from. */
  readonly lesson: string;
}

/** The twin of every lesson by its file, in the order of the course. */
const readTwins = (): ReadonlyMap<string, Twin> =>
  new Map(
    LANGUAGES.flatMap((lang) =>
      readCourse()
        .flatMap((module) => module.lessons.map((lesson) => lessonSlug(module, lesson)))
        .map((slug) => {
          // The bundler writes paths with slashes everywhere.
          const place = fileURLToPath(new URL(`${languageFolder(lang)}${slug}`, DOCS)).replaceAll('\\', '/');
          return [`${place}.slides.mdx`, { lang, slug, lesson: `${place}.mdx` }] as const;
        }),
    ),
  );

/** The slides of a twin as MDX; undefined when its lesson has none or is not written yet. */
const slidesOf = ({ lesson, slug }: Twin) =>
  existsSync(lesson) ? slidesIn(readFileSync(lesson, 'utf8'), slug) : undefined;

/** Does a slide's tag name its number in the talk? */
const isOfTalk = (slides: string) => /^<Slide\b[^>]*\sn=/m.test(slides);

/** A module with all slides, or those of the talk: `slides`, one entry per lesson. */
function listModule(isTalkOnly: boolean): string {
  const twins = [...readTwins()].flatMap(([file, twin]) => {
    const slides = slidesOf(twin);
    if (slides === undefined || (isTalkOnly && !isOfTalk(slides))) return [];
    return { file, lang: twin.lang, isOfTalk: isOfTalk(slides) };
  });
  const imports = twins.map(
    ({ file }, index) => `import { Content as S${index} } from ${JSON.stringify(file)};`,
  );
  const entries = twins.map(
    ({ lang, isOfTalk }, index) => `{ lang: '${lang}', isOfTalk: ${isOfTalk}, Content: S${index} }`,
  );
  return `${imports.join('\n')}\nexport const slides = [${entries.join(',\n')}];\n`;
}

/** The bundler's step. */
export function slidesPlugin() {
  return {
    name: 'quorate-slides',
    enforce: 'pre' as const,
    resolveId: {
      filter: { id: /\.slides\.mdx$|^virtual:quorate-slides(\/talk)?$/ },
      handler: (id: string) => (id.startsWith(LIST) ? `\0${id}` : id),
    },
    load: {
      filter: { id: /\.slides\.mdx$|virtual:quorate-slides(\/talk)?$/ },
      handler(this: { addWatchFile(file: string): void }, id: string) {
        if (id.startsWith(`\0${LIST}`)) {
          this.addWatchFile(resolve(COURSE_FILE));
          for (const { lesson } of readTwins().values()) this.addWatchFile(lesson);
          return { code: listModule(id === `\0${TALK_LIST}`), map: null };
        }
        const twin = readTwins().get(id);
        if (!twin) throw new Error(`${id} belongs to no lesson of the course.`);
        this.addWatchFile(twin.lesson);
        return { code: withImports(slidesOf(twin) ?? '', PARTS), map: null };
      },
    },
    transform: {
      filter: { id: { include: /content\/docs\/.*\.mdx$/, exclude: /\.slides\.mdx$/ }, code: /^<Slide\b/m },
      handler: (code: string) => ({ code: withoutSlides(code), map: null }),
    },
  };
}
