/**
 * Extracts the slides, which are written in the lessons between `<Slide …>` and `</Slide>`, for the presenter's
 * pages.
 * Each lesson with slides gets a virtual slide file, such as `table.slides.mdx`, which exists only in the bundler.
 * The talk's page gets only their numbered slides, as `table.talk.slides.mdx`.
 * The webinar's page gets one with its own slides, and a second that also includes those it takes from lessons. Each
 * module's overview gets two, with the slides that open and close the module's deck.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseFrontmatter } from 'astro/markdown';
import { LANGUAGES, type Lang, languageFolder, ROOT_LANGUAGE } from '#i18n/language.ts';
import {
  chosenSlides,
  QUESTIONS_PAGE,
  toDeckChoice,
  totalSeconds,
  WEBINAR_SLIDES,
} from '#presenter/slides.ts';
import { type CourseModule, lessonSlug, readCourse } from '../course/course-map.ts';
import { COURSE_FILE } from '../course/course-schema.ts';
import { closingSlides, openingSlides } from '../presenter/module-slides.ts';
import { plannedSlide } from '../presenter/planned-slide.ts';
import { QUESTIONS_FILE, questionSlides } from '../presenter/question-file.ts';
import { checkTimetableSlides, readTimetable, TIMETABLE_FILE } from '../workshop/timetable.ts';
import type { GeneratedModules } from './generated-modules.ts';
import { withImports } from './lesson-imports.ts';
import { SLIDE } from './strip-slides.ts';

const DOCS = new URL('../../../content/docs/', import.meta.url);
const LIST = 'virtual:quorate-slides';
const TALK_LIST = `${LIST}/talk`;
const WEBINAR_LIST = `${LIST}/webinar`;
const LENGTHS = `${LIST}/lengths`;
const WEBINAR = 'presenter/webinar';
const ALL_SLIDES = '.slides.mdx';
const TALK_SLIDES = `.talk${ALL_SLIDES}`;
const IMPORT = /^import\s.+$/gm;

const componentPath = (file: string) => fileURLToPath(new URL(`../presenter/${file}.astro`, import.meta.url));
const PICTURES = readdirSync(new URL('../presenter/pictures/', import.meta.url))
  .filter((file) => file.endsWith('.astro'))
  .map((file) => file.slice(0, -'.astro'.length));
/** Paths of the components that slides may use without importing them, by name. */
const SLIDE_COMPONENTS = new Map([
  ...['Slide', 'Notes', 'Cue'].map((name) => [name, componentPath(name)] as const),
  ...PICTURES.map((name) => [name, componentPath(`pictures/${name}`)] as const),
]);

/**
 * Returns a lesson's slides as MDX, tagged with their origin and preceded by the imports they use. Undefined if it
 * has none.
 */
export function slidesIn(lesson: string, slug: string): string | undefined {
  const text = lesson.replace(/\r\n/g, '\n');
  const slides = text.match(SLIDE);
  if (!slides) return undefined;
  const { id, module } = parseFrontmatter(text).frontmatter;
  // A slide of the webinar names the `slug` of the lesson that its link leads to.
  const place =
    slug === WEBINAR
      ? '<Slide lesson="" module="webinar"'
      : `<Slide lesson="${id}" module="${module}" slug="${slug}"`;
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

interface SlideFile {
  readonly lang: Lang;
  readonly slug: string;
  /** Path of the source file. */
  readonly lesson: string;
  /** Generates the slides, if they are not written in a page. */
  readonly generate?: () => string;
}

/** A page's path without its extension. The bundler uses forward slashes on every platform. */
const pageBasePath = (lang: Lang, slug: string) =>
  fileURLToPath(new URL(`${languageFolder(lang)}${slug}`, DOCS)).replaceAll('\\', '/');

function pageSlideFile(lang: Lang, slug: string): [string, SlideFile] {
  const place = pageBasePath(lang, slug);
  return [`${place}.slides.mdx`, { lang, slug, lesson: `${place}.mdx` }];
}

function moduleSlideFiles(lang: Lang, module: CourseModule): [string, SlideFile][] {
  const place = pageBasePath(lang, `${module.slug}/index`);
  const overview = { lang, slug: module.slug, lesson: `${place}.mdx` };
  return [
    [`${place}.opening.slides.mdx`, { ...overview, generate: () => openingSlides(lang, module) }],
    ...module.lessons.map((lesson) => pageSlideFile(lang, lessonSlug(module, lesson))),
    [`${place}.closing.slides.mdx`, { ...overview, generate: () => closingSlides(lang, module) }],
  ];
}

const questionSlideFile = (lang: Lang): [string, SlideFile] => [
  `${pageBasePath(lang, QUESTIONS_PAGE)}${ALL_SLIDES}`,
  { lang, slug: QUESTIONS_PAGE, lesson: resolve(QUESTIONS_FILE), generate: () => questionSlides(lang) },
];

/** All slide files by virtual path, in course order, followed by the webinar's. */
const readSlideFiles = (): ReadonlyMap<string, SlideFile> =>
  new Map(
    LANGUAGES.flatMap((lang) => [
      ...readCourse().flatMap((module) => moduleSlideFiles(lang, module)),
      pageSlideFile(lang, WEBINAR),
      questionSlideFile(lang),
    ]),
  );

/** A slide file's content as MDX; undefined when its lesson has no slides or is not written yet. */
const slidesOf = ({ lesson, slug, generate }: SlideFile) =>
  existsSync(lesson) ? (generate?.() ?? slidesIn(readFileSync(lesson, 'utf8'), slug)) : undefined;

const slideFileTexts = (lang: Lang) =>
  [...readSlideFiles().values()].flatMap((slideFile) =>
    slideFile.lang === lang ? (slidesOf(slideFile) ?? []) : [],
  );

/** Every slide of one language as MDX. */
export const slideSources = (lang: Lang): readonly string[] =>
  slideFileTexts(lang).flatMap((text) => text.match(SLIDE) ?? []);

/** The slides of the webinar as MDX, in its order. */
export function webinarSources(lang: Lang): readonly string[] {
  const sources = new Map(slideSources(lang).map((source) => [plannedSlide(source).id, source]));
  return WEBINAR_SLIDES.map((id) => {
    const source = sources.get(id);
    if (!source) throw new Error(`The webinar needs the slide '${id}', which no page has in '${lang}'.`);
    return source;
  });
}

/** The planned length of each built-in deck in seconds. Both languages plan the same times. */
export function deckLengths(): Readonly<Record<string, number>> {
  const slides = slideSources(ROOT_LANGUAGE).map(plannedSlide);
  const choices = ['talk', 'short', ...new Set(slides.map(({ module }) => module))].map(toDeckChoice);
  return Object.fromEntries(choices.map((choice) => [choice, totalSeconds(chosenSlides(slides, choice))]));
}

const wholeWebinar = (lang: Lang) => `${pageBasePath(lang, WEBINAR)}.whole.slides.mdx`;

/** Whether any of the slides has an `n` attribute, its number in the talk. */
const isOfTalk = (slides: string) => /^<Slide\b[^>]*\sn=/m.test(slides);

/** Removes the slides that only the module's deck shows. */
const talkSlidesOf = (slides: string): string =>
  slides.replace(SLIDE, (slide) => (isOfTalk(slide) ? slide : ''));

/** The slide files of a list: all, those with a slide of the talk, or the whole webinar. */
function slideFilesOf(list: string) {
  if (list === WEBINAR_LIST)
    return LANGUAGES.map((lang) => ({ file: wholeWebinar(lang), lang, isOfTalk: false }));
  return [...readSlideFiles()].flatMap(([file, slideFile]) => {
    const slides = slidesOf(slideFile);
    if (slides === undefined || (list === TALK_LIST && !isOfTalk(slides))) return [];
    const listed = list === TALK_LIST ? file.replace(ALL_SLIDES, TALK_SLIDES) : file;
    return { file: listed, lang: slideFile.lang, isOfTalk: isOfTalk(slides) };
  });
}

/** The code of a virtual module: `slides` with one entry per slide file, or `lengths`. */
function listModule(list: string): string {
  if (list === LENGTHS) return `export const lengths = ${JSON.stringify(deckLengths())};\n`;
  const slideFiles = slideFilesOf(list);
  const imports = slideFiles.map(
    ({ file }, index) => `import { Content as S${index} } from ${JSON.stringify(file)};`,
  );
  const entries = slideFiles.map(
    ({ lang, isOfTalk }, index) => `{ lang: '${lang}', isOfTalk: ${isOfTalk}, Content: S${index} }`,
  );
  return `${imports.join('\n')}\nexport const slides = [${entries.join(',\n')}];\n`;
}

export const slideModules: GeneratedModules = {
  ids: /\.slides\.mdx$|virtual:quorate-slides(\/\w+)?$/,
  source(id, dependsOn) {
    const webinarLang = LANGUAGES.find((lang) => wholeWebinar(lang) === id);
    if (webinarLang || id.startsWith(LIST)) {
      dependsOn(resolve(COURSE_FILE));
      for (const { lesson } of readSlideFiles().values()) dependsOn(lesson);
      if (id === LIST) {
        dependsOn(resolve(TIMETABLE_FILE));
        checkTimetableSlides(readTimetable().slots, slideSources(ROOT_LANGUAGE).map(plannedSlide));
      }
      return webinarLang
        ? withImports(webinarSources(webinarLang).join('\n\n'), SLIDE_COMPONENTS)
        : listModule(id);
    }
    const slideFile = readSlideFiles().get(id.replace(TALK_SLIDES, ALL_SLIDES));
    if (!slideFile) throw new Error(`${id} belongs to no lesson of the course.`);
    dependsOn(slideFile.lesson);
    if (slideFile.generate) {
      dependsOn(resolve(COURSE_FILE));
      for (const { slug, lesson } of readSlideFiles().values())
        if (slug.startsWith(`${slideFile.slug}/`)) dependsOn(lesson);
    }
    const slides = slidesOf(slideFile) ?? '';
    return withImports(id.endsWith(TALK_SLIDES) ? talkSlidesOf(slides) : slides, SLIDE_COMPONENTS);
  },
};
