import { defineCollection } from 'astro:content';
import { docsLoader } from '@astrojs/starlight/loaders';
import { docsSchema, i18nSchema } from '@astrojs/starlight/schema';
import { glob } from 'astro/loaders';
import { z } from 'astro/zod';
import { lessonFields, requireWholeLesson } from './src/site/course/lesson-schema.ts';
import { guideFields } from './src/site/how-to/schema.ts';

const pageFields = lessonFields.extend({
  ...guideFields.shape,
  /** The title in browser tabs, search engines and link previews, if the heading lacks the words that people search for. */
  searchTitle: z.string().min(1).optional(),
});

export const collections = {
  docs: defineCollection({
    loader: docsLoader(),
    schema: (context) => docsSchema({ extend: pageFields })(context).superRefine(requireWholeLesson),
  }),
  i18n: defineCollection({
    loader: glob({ base: './content/i18n', pattern: '{de,en}.json' }),
    schema: i18nSchema(),
  }),
};
