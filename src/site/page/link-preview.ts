/** The pictures that chats and social networks show with a link. `npm run diagrams` draws them into `public/`. */
import de from '#content/i18n/link-preview.de.json' with { type: 'json' };
import en from '#content/i18n/link-preview.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';
import { sectionOf } from '../navigation/sections.ts';

export const PREVIEW_SIZE = { width: 1200, height: 630 } as const;

const OWN_PREVIEWS = {
  presenter: 'webinar',
  'presenter/webinar': 'webinar',
  'tools/plan-a-cluster': 'planner',
  'tools/availability-calculator': 'calculator',
  'tools/vdev-builder': 'capacity',
  'tools/vdev-expansion': 'expansion',
  'tools/pool-planner': 'expansion',
  'tools/vdev-removal': 'expansion',
} as const;

type NameIn<Key> = Key extends `${infer Name}.alt` ? Name : never;
/** Each picture has an alt text. That of a core lesson or of the tour is named after the page's slug. */
export type Preview = NameIn<keyof typeof de>;

const isPreview = (name: string): name is Preview => Object.hasOwn(de, `${name}.alt`);

/** A page without a picture of its own shows the course's if it belongs to the course, or else the landing page's. */
export function previewOf(slug: string): Preview {
  const own: Partial<Record<string, Preview>> = OWN_PREVIEWS;
  return isPreview(slug) ? slug : (own[slug] ?? (sectionOf(slug)?.id === 'course' ? 'course' : 'home'));
}

/** The picture's path below the site's root. */
export const previewPath = (preview: Preview, lang: Lang): string =>
  `previews/${preview.replaceAll('/', '-')}.${lang}.png`;

export const previewTexts = (lang: Lang) => textsFor(lang, { de, en });
