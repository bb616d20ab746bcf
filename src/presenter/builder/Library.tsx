/** The course's slides by module. Ticking one adds it to the deck. */
import { clockText } from '../../i18n/duration.ts';
import { Thumbnail } from '../Thumbnail.tsx';
import type { Props } from './context.ts';
import { toDeckSlide } from './course-slides.ts';
import { withoutSlide } from './edit.ts';

export function Library({ editing: { modules, courseSlides, deck, change, insert } }: Props) {
  // The copies under former ids have no module.
  const offered = courseSlides.filter(({ module }) => module !== '');
  return (
    <ul class="builder-library">
      {offered.map((slide) => {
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
              {clockText(slide.seconds * 1000)} · {modules.find(({ id }) => id === slide.module)?.title}
            </small>
          </li>
        );
      })}
    </ul>
  );
}
