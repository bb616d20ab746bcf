/** Reads a slide's metadata from its MDX source at build time. */
import type { SlideInfo } from '#presenter/slides.ts';
import { slideId } from './slide-id.ts';
import { slideTimes } from './slide-times.ts';

const TAG = /^<Slide\b(?:"[^"]*"|[^">])*/;
const ATTRIBUTE = /\s(\w+)(?:="([^"]*)"|=\{([^}]*)\})?/g;

/**
 * Parses the attributes of a `<Slide>` tag. `reveals` is always 0, because reveals are only known on the rendered
 * page.
 */
export function plannedSlide(source: string): SlideInfo {
  const attributes = [...(TAG.exec(source)?.[0] ?? '').matchAll(ATTRIBUTE)];
  const tag = new Map(attributes.map(([, name, text, code]) => [name, text ?? code ?? '']));
  const number = (name: string) => (tag.has(name) ? Number(tag.get(name)) : undefined);
  return {
    id: tag.get('id') ?? slideId(tag.get('n'), tag.get('lesson') ?? ''),
    title: tag.get('title') ?? '',
    module: tag.get('module') ?? '',
    isOfTalk: tag.has('n'),
    reveals: 0,
    ...slideTimes({
      seconds: number('seconds') ?? 0,
      live: number('live'),
      short: tag.get('short') === '' || number('short'),
      webinar: number('webinar'),
    }),
  };
}
