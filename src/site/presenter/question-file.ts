/** Parses the YAML file of the webinar's audience questions, and generates their slides as MDX. */
import { parse } from 'yaml';
import * as z from 'zod/mini';
import de from '#content/i18n/audience.de.json' with { type: 'json' };
import en from '#content/i18n/audience.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';
import { contentFile } from '../build/content-file.ts';

export const QUESTIONS_FILE = 'content/audience-questions.yaml';

/** How long the presenter speaks about a question, and how long the audience has to answer it. */
export const QUESTION_SECONDS = { spoken: 30, live: 35 } as const;

export const audienceTexts = (lang: Lang) => textsFor(lang, { de, en });

const translated = z.strictObject({ de: z.string(), en: z.string() });

const questionSchema = z.strictObject({
  id: z.string(),
  slide: z.string(),
  /** The step of the slide's demo before which it is asked. */
  step: z.optional(z.string()),
  situation: z.optional(translated),
  question: translated,
  /** The id of a picture question. Without one, the audience bets on a power cut's downtime instead. */
  picture: z.optional(z.string()),
  /** The picture question's parameters. Default: those of its example. */
  facts: z.optional(z.unknown()),
  /** An answer is right if its `options` are exactly the right ones of the picture question. */
  answers: z.optional(z.array(z.extend(translated, { options: z.array(z.string()) })).check(z.maxLength(4))),
  /** Default: the picture question's result and cause. */
  explanation: z.optional(translated),
  /** With `notes` and the slug of its `lesson`, the build makes the question's slide. */
  notes: z.optional(z.strictObject({ ask: translated, answer: translated })),
  lesson: z.optional(z.string()),
});

export type WrittenQuestion = z.infer<typeof questionSchema>;

export const readQuestions = contentFile(QUESTIONS_FILE, (text) =>
  z.array(questionSchema).parse(parse(text)),
);

/** The slides of the questions that have notes, as MDX. */
export function questionSlides(lang: Lang): string {
  const text = audienceTexts(lang);
  const slides = readQuestions().flatMap(({ id, slide, lesson, question, notes }) => {
    if (!notes) return [];
    const place = `id="${slide}" lesson="" module="webinar" slug="${lesson}"`;
    return [
      `<Slide ${place} title="${question[lang]}" seconds={${QUESTION_SECONDS.spoken}} live={${QUESTION_SECONDS.live}}>`,
      `<AudienceQuestion id="${id}" />`,
      '<Notes slot="notes">',
      notes.ask[lang],
      `<Cue>${text('cue.collect')}</Cue>`,
      `<Cue>${text('cue.answer')}</Cue>`,
      notes.answer[lang],
      '</Notes>',
      '</Slide>\n',
    ];
  });
  return slides.join('\n\n');
}
