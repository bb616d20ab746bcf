/** The course's slides by part. Ticking one adds it to the deck. */
import { clockText } from '#i18n/duration.ts';
import type { SlideInfo } from '../slides.ts';
import { Thumbnail } from '../Thumbnail.tsx';
import { presenterTexts } from '../texts.ts';
import type { Props } from './context.ts';
import { toDeckSlide } from './course-slides.ts';
import { withoutSlide } from './edit.ts';

export function Library({ editing: { lang, parts, courseSlides, deck, change, insert } }: Props) {
  const webinar = presenterTexts(lang)('choice.webinar');
  const item = (slide: SlideInfo, moduleTitle: string) => {
    const isChosen = deck.slides.some(({ id }) => id === slide.id);
    const toggle = () =>
      isChosen ? change((current) => withoutSlide(current, slide.id)) : insert(toDeckSlide(slide));
    return (
      <li key={slide.id}>
        <Thumbnail slideId={slide.id} />
        <label>
          <input type="checkbox" checked={isChosen} onChange={toggle} /> {slide.title}
        </label>
        <small>
          {clockText(slide.seconds * 1000)} · {moduleTitle}
        </small>
      </li>
    );
  };
  return [...parts, { title: webinar, modules: [{ id: 'webinar', title: webinar }] }].map(
    ({ title, modules }) => (
      <details key={title} class="builder-part">
        <summary>{title}</summary>
        <ul class="builder-library">
          {modules.flatMap((module) =>
            courseSlides
              .filter((slide) => slide.module === module.id)
              .map((slide) => item(slide, module.title)),
          )}
        </ul>
      </details>
    ),
  );
}
