/** The fields of the selected slide, beside its preview. */
import { type DeckSlide, LIMITS } from '../own/deck.ts';
import { DEMO_SLIDE } from '../own/demo-plan.ts';
import type { Props } from './context.ts';
import { courseNotes, hasList } from './course-slides.ts';
import { DemoSteps } from './DemoSteps.tsx';
import { withSlide } from './edit.ts';
import { TextInput, TimeInput } from './fields.tsx';
import { LiveDemoSteps } from './LiveDemoSteps.tsx';
import { SlidePicture } from './SlideList.tsx';

export function SlideEditor({ editing, slide }: Props & { readonly slide: DeckSlide }) {
  const { lang, text, change } = editing;
  const edit = (next: DeckSlide, field: string) =>
    change((deck) => withSlide(deck, next), `${slide.id} ${field}`);
  const isDemo = slide.kind === 'demo';
  const isLiveDemo = slide.kind === 'course' && slide.id === DEMO_SLIDE;
  return (
    <div class="builder-form">
      <div class="builder-editor">
        <div class="builder-form">
          {'title' in slide ? (
            <TextInput
              label={text('title')}
              value={slide.title}
              maxLength={LIMITS.title}
              onChange={(title) => edit({ ...slide, title }, 'title')}
            />
          ) : null}
          {slide.kind === 'text' ? (
            <TextInput
              label={text('body')}
              hint={text('bodyHint')}
              rows={5}
              value={slide.body}
              maxLength={LIMITS.body}
              onChange={(body) => edit({ ...slide, body }, 'body')}
            />
          ) : null}
          <TextInput
            label={text('notes')}
            rows={slide.kind === 'course' && !isLiveDemo ? 13 : 3}
            value={slide.notes ?? courseNotes(slide.id)}
            maxLength={LIMITS.notes}
            onChange={(notes) => edit({ ...slide, notes }, 'notes')}
          />
          {slide.kind === 'course' && slide.notes !== undefined ? (
            <button
              type="button"
              class="button-link"
              onClick={() => edit({ ...slide, notes: undefined }, 'restore')}
            >
              {text('restoreNotes')}
            </button>
          ) : null}
        </div>
        <div class="builder-form">
          {isDemo || isLiveDemo ? null : <SlidePicture editing={editing} slide={slide} />}
          <TimeInput
            lang={lang}
            label={text('time')}
            seconds={slide.seconds}
            maxSeconds={LIMITS.seconds}
            onChange={(seconds) => edit({ ...slide, seconds }, 'time')}
          />
          {slide.kind === 'text' || (slide.kind === 'course' && hasList(slide.id)) ? (
            <label>
              <input
                type="checkbox"
                checked={slide.reveal}
                onChange={() => edit({ ...slide, reveal: !slide.reveal }, 'reveal')}
              />{' '}
              {text('reveal')}
            </label>
          ) : null}
        </div>
      </div>
      {isDemo ? <DemoSteps editing={editing} slide={slide} /> : null}
      {isLiveDemo ? <LiveDemoSteps editing={editing} slide={slide} /> : null}
    </div>
  );
}
