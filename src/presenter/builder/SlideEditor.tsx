/** The fields of the selected slide, beside its preview. */
import { isPictureKey } from '../../course/quiz/key.ts';
import { type DeckSlide, LIMITS } from '../custom/deck.ts';
import { DEMO_SLIDE } from '../custom/demo-plan.ts';
import type { Props } from './context.ts';
import { courseNotes, hasList } from './course-slides.ts';
import { DemoSteps } from './DemoSteps.tsx';
import { ExerciseFields } from './ExerciseFields.tsx';
import { withSlide } from './edit.ts';
import { TextInput, TimeInput } from './fields.tsx';
import { Images } from './Images.tsx';
import { LiveDemoSteps } from './LiveDemoSteps.tsx';
import { OtherCase } from './OtherCase.tsx';
import { Preview } from './Preview.tsx';
import { WordingFields } from './WordingFields.tsx';

export function SlideEditor({ editing, slide }: Props & { readonly slide: DeckSlide }) {
  const { text, change } = editing;
  const edit = (next: DeckSlide, field: string) =>
    change((deck) => withSlide(deck, next), `${slide.id} ${field}`);
  const isDemo = slide.kind === 'demo';
  const isLiveDemo = slide.kind === 'course' && slide.id === DEMO_SLIDE;
  const restoreButton = (field: 'notes' | 'wording') =>
    slide.kind === 'course' && slide[field] !== undefined ? (
      <button
        type="button"
        class="button-link"
        onClick={({ currentTarget }) => {
          // The button disappears, so the field before it takes the focus.
          currentTarget.previousElementSibling?.querySelector<HTMLElement>('.input')?.focus();
          edit({ ...slide, [field]: undefined }, `restore ${field}`);
        }}
      >
        {text(`restore.${field}`)}
      </button>
    ) : null;
  return (
    <div class="builder-form">
      <div class="builder-editor">
        <div class="builder-form">
          {slide.kind === 'course' ? <WordingFields editing={editing} slide={slide} /> : null}
          {restoreButton('wording')}
          {'title' in slide ? (
            <TextInput
              label={text('title')}
              value={slide.title}
              maxLength={LIMITS.title}
              onChange={(title) => edit({ ...slide, title }, 'title')}
            />
          ) : null}
          {slide.kind === 'title'
            ? (['subtitle', 'speaker', 'date'] as const).map((field) => (
                <TextInput
                  key={field}
                  label={text(field)}
                  value={slide[field]}
                  maxLength={field === 'subtitle' ? LIMITS.subtitle : LIMITS.title}
                  onChange={(value) => edit({ ...slide, [field]: value }, field)}
                />
              ))
            : null}
          {'body' in slide ? (
            <TextInput
              label={text(slide.kind === 'text' ? 'body' : 'exercise.task')}
              hint={text('bodyHint')}
              rows={slide.kind === 'text' ? 8 : 5}
              value={slide.body}
              maxLength={LIMITS.body}
              onChange={(body) => edit({ ...slide, body }, 'body')}
            />
          ) : null}
          <TextInput
            label={text('notes')}
            rows={slide.kind === 'course' && !isLiveDemo ? 8 : 3}
            value={slide.notes ?? courseNotes(slide.id)}
            maxLength={LIMITS.notes}
            onChange={(notes) => edit({ ...slide, notes }, 'notes')}
          />
          {restoreButton('notes')}
        </div>
        <div class="builder-form">
          {isDemo || isLiveDemo ? null : <Preview editing={editing} slide={slide} />}
          {slide.kind === 'question' && isPictureKey(slide.key) ? (
            <OtherCase editing={editing} slide={slide} />
          ) : null}
          <TimeInput
            label={text(slide.kind === 'exercise' ? 'exercise.time' : 'time')}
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
          {slide.kind === 'exercise' ? <ExerciseFields editing={editing} slide={slide} /> : null}
        </div>
      </div>
      {'body' in slide ? <Images editing={editing} slideId={slide.id} /> : null}
      {isDemo ? <DemoSteps editing={editing} slide={slide} /> : null}
      {isLiveDemo ? <LiveDemoSteps editing={editing} slide={slide} /> : null}
    </div>
  );
}
