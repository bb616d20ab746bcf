/**
 * Estimates each slide's speaking time from its notes and compares it with the planned time, for `npm run rehearsal`.
 * "The talk" is the presentation on which the course is based; "the short talk" is a selection of its slides.
 */

import { textsIn } from '#course/exercise/compile.ts';
import { minuteClockText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import { plural } from '#i18n/plural.ts';
import { WEBINAR_SLIDES } from '#presenter/slides.ts';
import { slideSources, webinarSources } from '#site/build/slides.ts';
import { readExercise } from '#site/exercises/files.ts';
import { QUESTION_SECONDS, readQuestions } from '#site/presenter/question-file.ts';
import { WORDS_PER_MINUTE } from '#site/presenter/speaking-rate.ts';
import {
  type Element,
  elementsOf,
  isComponent,
  lessonSlugs,
  type Page,
  parsePage,
  readPage,
  textOf,
  wordCount,
} from './lesson-page.ts';

/** The permitted relative difference between the estimated and the planned time. */
const TOLERANCE = 0.25;

/** The time in which a step of the webinar's demo is announced, played and explained. */
const STEP_SECONDS = 45;

export interface RehearsedSlide {
  /** The slide's number or range in the talk, such as `2–3`. Undefined for a slide that only the course has. */
  readonly n: string | undefined;
  readonly title: string;
  readonly lesson: string;
  readonly module: string;
  /** The planned speaking time. */
  readonly targetS: number;
  /** Time for live demonstrations on the slide, in addition to the speaking time. */
  readonly liveS: number;
  /** `liveS` in the short talk; undefined when the slide is not part of it. */
  readonly shortLiveS: number | undefined;
  /** The estimated speaking time of the notes. */
  readonly spokenS: number;
  /** The texts of the slide's `<Cue>` elements, in order. */
  readonly cues: readonly string[];
}

/** Seconds it takes to say a text in a language. */
function spokenSeconds(lang: Lang, text: string): number {
  return (wordCount(text) * 60) / WORDS_PER_MINUTE[lang];
}

function estimateSlide(
  lang: Lang,
  slide: Element,
  origin: { lesson: string; module: string },
): RehearsedSlide {
  const { n, title = '', seconds, live = 0, short } = slide.attributes;
  const inside = elementsOf(slide.node);
  const notes = inside.filter(({ name }) => name === 'Notes');
  const spoken = notes.map(({ node }) => textOf(lang, node, (one) => isComponent(one, 'Cue'))).join('\n');
  return {
    ...origin,
    n,
    title,
    targetS: Number(seconds),
    liveS: Number(live),
    shortLiveS: short === undefined ? undefined : Number(short || live),
    spokenS: Math.round(spokenSeconds(lang, spoken)),
    cues: inside.filter(({ name }) => name === 'Cue').map(({ node }) => textOf(lang, node).trim()),
  };
}

/** The slides of one lesson. */
export function rehearsedLesson({ lang, tree, frontMatter }: Page): readonly RehearsedSlide[] {
  const origin = { lesson: String(frontMatter.id), module: String(frontMatter.module) };
  return elementsOf(tree)
    .filter(({ name }) => name === 'Slide')
    .map((slide) => estimateSlide(lang, slide, origin));
}

/** Every slide of the lessons in one language, in the order of the deck. */
export function rehearsedSlides(lang: Lang): readonly RehearsedSlide[] {
  return lessonSlugs().flatMap((slug) => rehearsedLesson(readPage(lang, slug)));
}

/** Returns the webinar's slides in order, with the demonstration times planned for the webinar. */
export function rehearsedWebinar(lang: Lang): readonly RehearsedSlide[] {
  return elementsOf(parsePage(lang, 'presenter/webinar', webinarSources(lang).join('\n\n')).tree)
    .filter(({ name }) => name === 'Slide')
    .map((slide) => {
      const { lesson = '', module = '', webinar } = slide.attributes;
      const rehearsed = estimateSlide(lang, slide, { lesson, module });
      return { ...rehearsed, liveS: Number(webinar ?? rehearsed.liveS) };
    });
}

/** A slide of the webinar, or a step or question of its demo. */
interface WebinarPart {
  readonly name: string;
  readonly seconds: number;
  readonly isQuestion: boolean;
}

/** The steps of the webinar's demo, with the question before the step that it is about. */
export function webinarDemo(): readonly WebinarPart[] {
  return (readExercise('labs/live-demo').file.lists?.webinar ?? []).flatMap((name) => [
    ...readQuestions()
      .filter(({ step }) => step === name)
      .map(({ id }) => ({
        name: id,
        seconds: QUESTION_SECONDS.spoken + QUESTION_SECONDS.live,
        isQuestion: true,
      })),
    { name, seconds: STEP_SECONDS, isQuestion: false },
  ]);
}

function webinarParts(lang: Lang): readonly WebinarPart[] {
  return rehearsedWebinar(lang).flatMap(({ title, spokenS, liveS }, at) => {
    const question = readQuestions().find(({ slide }) => slide === WEBINAR_SLIDES[at]);
    return question?.step
      ? [{ name: title, seconds: spokenS, isQuestion: false }, ...webinarDemo()]
      : { name: question?.id ?? title, seconds: spokenS + liveS, isQuestion: question !== undefined };
  });
}

/** How long the webinar's audience only watches before each question, and from the last one to the end. */
export function audienceWaits(lang: Lang): readonly { readonly until: string; readonly seconds: number }[] {
  const waits: { until: string; seconds: number }[] = [];
  let seconds = 0;
  for (const part of webinarParts(lang)) {
    if (part.isQuestion) waits.push({ until: part.name, seconds });
    seconds = part.isQuestion ? 0 : seconds + part.seconds;
  }
  return [...waits, { until: 'end', seconds }];
}

/** The title, goals and summary slides of all modules. They name their module in place of a lesson. */
export function rehearsedModuleSlides(lang: Lang): readonly RehearsedSlide[] {
  return elementsOf(parsePage(lang, 'presenter/modules', slideSources(lang).join('\n\n')).tree)
    .filter(({ name, attributes }) => name === 'Slide' && attributes.lesson === attributes.module)
    .map((slide) => {
      const { module = '' } = slide.attributes;
      return estimateSlide(lang, slide, { lesson: module, module });
    });
}

/** Whether the estimated speaking time is within the tolerance of the planned time. */
export function isOnTime({ targetS, spokenS }: RehearsedSlide): boolean {
  return Math.abs(spokenS - targetS) <= TOLERANCE * targetS;
}

/** The duration of these slides in seconds: the total (`all`) and the speaking time alone. */
export function talkTime(slides: readonly RehearsedSlide[]): {
  readonly all: number;
  readonly spoken: number;
} {
  const spoken = slides.reduce((sum, { spokenS }) => sum + spokenS, 0);
  return { all: slides.reduce((sum, { liveS }) => sum + liveS, spoken), spoken };
}

/** Returns the slides of the short talk, with the demonstration times planned for it. */
export function shortTalk(slides: readonly RehearsedSlide[]): readonly RehearsedSlide[] {
  return slides.flatMap((slide) =>
    slide.shortLiveS === undefined ? [] : { ...slide, liveS: slide.shortLiveS },
  );
}

const clock = (seconds: number): string => minuteClockText(Math.round(seconds));

function row(slide: RehearsedSlide): string {
  const { n, lesson, title, targetS, spokenS, cues } = slide;
  const sign = isOnTime(slide) ? ' ' : '!';
  const cells = [
    (n ?? '').padStart(3),
    lesson.padEnd(5),
    clock(targetS).padStart(5),
    clock(spokenS).padStart(6),
  ];
  return `${cells.join(' ')} ${sign} ${String(cues.length).padStart(4)}  ${title}`;
}

/** The report for one language: a line for each slide, then the sums of the talk, of its short version and of each module. */
export function rehearsalReport(lang: Lang): readonly string[] {
  const slides = [...rehearsedSlides(lang), ...rehearsedModuleSlides(lang)];
  const webinar = rehearsedWebinar(lang);
  const talk = slides.filter(({ n }) => n !== undefined);
  const sum = (name: string, some: readonly RehearsedSlide[]) => {
    const { all, spoken } = talkTime(some);
    const times = [spoken, all].map((seconds) => clock(seconds).padStart(6)).join(' ');
    return `${name.padEnd(16)} ${times}  ${some.length} ${plural('en', some.length, { one: 'slide', other: 'slides' })}`;
  };
  const modules = [...new Set(slides.map(({ module }) => module))];
  const steps = Object.values(textsIn(readExercise('labs/live-demo').file, lang).steps ?? {});
  const demo = steps.reduce((seconds, { notes = '' }) => seconds + spokenSeconds(lang, notes), 0);
  const waits = audienceWaits(lang);
  const longest = Math.max(...waits.map(({ seconds }) => seconds));
  const eachWait = waits.map(({ until, seconds }) => `${until} ${clock(seconds)}`).join(', ');
  return [
    `  n lesson meant spoken   cues  title (${lang}, ${WORDS_PER_MINUTE[lang]} words a minute)`,
    ...slides.map(row),
    ...webinar.filter(({ module }) => module === 'webinar').map(row),
    '',
    `${''.padEnd(16)} spoken  in all`,
    sum('webinar', webinar),
    `${'  longest wait'.padEnd(23)} ${clock(longest).padStart(6)}  for a question (${eachWait})`,
    sum('whole talk', talk),
    sum('short talk', shortTalk(talk)),
    `${'live demo'.padEnd(16)} ${clock(demo).padStart(6)}         ${steps.length} steps, spoken while they are typed`,
    ...modules.map((module) =>
      sum(
        `module ${module}`,
        slides.filter((one) => one.module === module),
      ),
    ),
  ];
}
