/** A dialog with all slides of the talk, for jumping to one. */
import { useId } from 'preact/hooks';
import type { Texts } from '#i18n/texts.ts';
import { Dialog } from '#widgets/ui/frame/Dialog.tsx';
import { Thumbnail } from '../Thumbnail.tsx';
import type { PresenterText } from '../texts.ts';
import { viewUrl } from './place-slides.ts';
import type { SlideShow } from './state.ts';

interface Props {
  readonly text: Texts<PresenterText>;
  readonly show: SlideShow;
  /** Whether to focus the slide number field initially. */
  readonly wantsNumber: boolean;
  readonly onClose: () => void;
}

export function Overview({ text, show, wantsNumber, onClose }: Props) {
  const id = useId();
  const slides = show.slides;
  const goTo = (index: number) => {
    show.goTo(index);
    onClose();
  };
  return (
    <Dialog title={text('overview')} close={text('close')} onClose={onClose} isWide>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          const number = Number(new FormData(event.currentTarget).get('slide'));
          if (number >= 1) goTo(number - 1);
        }}
      >
        <label for={id}>{text('goTo')}</label>{' '}
        <input
          class="input"
          id={id}
          name="slide"
          type="number"
          min="1"
          max={slides.length}
          autofocus={wantsNumber}
        />{' '}
        <button type="submit" class="button">
          {text('go')}
        </button>{' '}
        <a href={viewUrl('print')} target="_blank" rel="noopener">
          {text('print.open')}
        </a>
      </form>
      <ol class="stage-overview">
        {slides.map(({ id: slide, title }, index) => (
          <li key={slide}>
            <Thumbnail slideId={slide} />
            <button
              type="button"
              aria-current={index === show.index.value ? 'true' : undefined}
              onClick={() => goTo(index)}
            >
              <b>{index + 1}</b> {title}
            </button>
          </li>
        ))}
      </ol>
    </Dialog>
  );
}
