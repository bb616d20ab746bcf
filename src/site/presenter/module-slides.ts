/** The title, goals and summary slides of a module's deck as MDX, made from the course file, its overview and its lessons. */
import { existsSync, readFileSync } from 'node:fs';
import { parseFrontmatter } from 'astro/markdown';
import { type Lang, languageFolder, ROOT_LANGUAGE } from '#i18n/language.ts';
import { type CourseModule, lessonSlug } from '../course/course-map.ts';
import { moduleSlideTexts } from './module-texts.ts';
import { WORDS_PER_MINUTE } from './speaking-rate.ts';

/** Time for the audience's answers and questions after each of these slides, in seconds. */
const AUDIENCE_SECONDS = 20;

/** The parts of a slide. `spoken` and `cue` are its notes. */
interface Draft {
  readonly name: string;
  readonly title: string;
  readonly body: string;
  readonly spoken: readonly string[];
  readonly cue: string;
}

type Drafter = (lang: Lang, module: CourseModule) => Draft;

/** Reads a page's front matter and content. A page that does not exist is treated as empty. */
function readPage(lang: Lang, slug: string) {
  const file = `content/docs/${languageFolder(lang)}${slug}.mdx`;
  return parseFrontmatter(existsSync(file) ? readFileSync(file, 'utf8').replace(/\r\n?/g, '\n') : '');
}

/** Escapes plain text for use in MDX. */
const escapeMdx = (text: string) => text.replace(/[\\`*_{}[\]<>]/g, '\\$&');

/**
 * Strips links and component tags, because a slide must not lead away from the talk and lacks its page's components.
 */
const withoutLinksAndTags = (mdx: string) =>
  mdx.replace(/\[([^\]]*)\]\([^)]*\)/g, '$1').replace(/<\/?[A-Z][^>]*>/g, '');

const list = (items: readonly string[]) => items.map((item) => `- ${item}`).join('\n');

/** Returns the paragraphs before the first heading of a module's overview, and the items of its last list. */
export function readOverview(mdx: string): { intro: readonly string[]; goals: readonly string[] } {
  const [lead = ''] = mdx.split(/^#/m);
  const intro = lead.split(/\n{2,}/).map((block) => block.trim());
  const lastList = mdx.match(/^[-*] .+(?:\n+(?:[-*] | {2}).+)*/gm)?.at(-1) ?? '';
  const items = lastList.split(/^[-*] /m).slice(1);
  return {
    intro: intro.filter((block) => /^(?!import\s|export\s)[^<:{-]/.test(block)).map(withoutLinksAndTags),
    goals: items.map((item) => withoutLinksAndTags(item).replace(/\s+/g, ' ').trim().replace(/[;.]$/, '')),
  };
}

const overviewOf = (lang: Lang, { slug }: CourseModule) =>
  readOverview(readPage(lang, `${slug}/index`).content);

/** A field of the front matter of each lesson that has it, as MDX. */
function fromLessons(lang: Lang, module: CourseModule, field: 'description' | 'summary') {
  return module.lessons.flatMap((lesson) => {
    const value: unknown = readPage(lang, lessonSlug(module, lesson)).frontmatter[field];
    return typeof value === 'string' ? { title: escapeMdx(lesson.title[lang]), text: escapeMdx(value) } : [];
  });
}

const titleSlide: Drafter = (lang, module) => {
  const text = moduleSlideTexts(lang);
  const question = module.question?.[lang];
  return {
    name: 'title',
    title: text('title.title', { number: module.id.slice(1), title: module.title[lang] }),
    body: `<ModuleTitle id="${module.id}" />`,
    spoken: [text('title.welcome', { number: module.id.slice(1) }), ...overviewOf(lang, module).intro],
    cue: question ? text('title.ask', { question: escapeMdx(question) }) : text('title.cue'),
  };
};

const goalsSlide: Drafter = (lang, module) => {
  const text = moduleSlideTexts(lang);
  const { goals } = overviewOf(lang, module);
  const lessons = fromLessons(lang, module, 'description');
  const points = goals.length > 0 ? goals : lessons.map((lesson) => lesson.text);
  return {
    name: 'goals',
    title: text('goals.title', { number: module.id.slice(1) }),
    body: `<ModuleGoals>\n\n${list(points)}\n\n</ModuleGoals>`,
    spoken: [
      text('goals.lead'),
      ...lessons.map(({ title, text: description }) => text('goals.lesson', { title, description })),
    ],
    cue: text('goals.cue'),
  };
};

const summarySlide: Drafter = (lang, module) => {
  const text = moduleSlideTexts(lang);
  const summaries = fromLessons(lang, module, 'summary').map((lesson) => lesson.text);
  const takeaways = module.takeaways?.map((point) => escapeMdx(point[lang]).replaceAll('\\*\\*', '**'));
  return {
    name: 'summary',
    title: text('summary.title', { number: module.id.slice(1) }),
    body: `<ModuleSummary id="${module.id}">\n\n${list(takeaways ?? summaries)}\n\n</ModuleSummary>`,
    spoken: [text('summary.lead'), ...summaries, text('summary.next')],
    cue: text('summary.cue'),
  };
};

/** The speaking time of the notes, to the nearest five seconds. All languages plan the same time. */
function plannedSeconds(draft: Drafter, module: CourseModule): number {
  const words = draft(ROOT_LANGUAGE, module).spoken.join(' ').split(/\s+/).length;
  return Math.max(1, Math.round((words * 60) / WORDS_PER_MINUTE[ROOT_LANGUAGE] / 5)) * 5;
}

function slideSource(draft: Drafter, lang: Lang, module: CourseModule): string {
  const { name, title, body, spoken, cue } = draft(lang, module);
  const attributes = [
    `id="slide-${module.id.toLowerCase()}-${name}"`,
    `lesson="${module.id}" module="${module.id}" slug="${module.slug}"`,
    `title="${title.replaceAll('"', '&quot;')}"`,
    `seconds={${plannedSeconds(draft, module)}} live={${AUDIENCE_SECONDS}}`,
    ...(name === 'title' ? ['cover'] : []),
  ];
  const notes = ['<Notes slot="notes">', ...spoken, `<Cue>${cue}</Cue>`, '</Notes>'];
  return [`<Slide ${attributes.join(' ')}>`, body, ...notes, '</Slide>\n'].join('\n\n');
}

/** The slides before those of the module's lessons. */
export function openingSlides(lang: Lang, module: CourseModule): string {
  return [titleSlide, goalsSlide].map((draft) => slideSource(draft, lang, module)).join('\n');
}

/** The slide after those of the module's lessons. */
export function closingSlides(lang: Lang, module: CourseModule): string {
  return slideSource(summarySlide, lang, module);
}
