/** The fields of the selected slide, beside its preview. */

import { useMemo, useState } from 'preact/hooks';
import { isPictureKey } from '#course/quiz/key.ts';
import { announced } from '#widgets/ui/announce/announced.ts';
import { type DeckSlide, LIMITS, type SlideOf } from '../custom/deck.ts';
import { DEMO_SLIDE } from '../custom/demo-plan.ts';
import type { Fit } from '../custom/FittedBody.tsx';
import { renderMarkdown } from '../custom/markdown.tsx';
import { originalText, textPlacesOf } from '../custom/wording.ts';
import type { Props } from './context.ts';
import { courseNotes, hasList } from './course-slides.ts';
import { DemoSteps } from './DemoSteps.tsx';
import { ExerciseFields } from './ExerciseFields.tsx';
import { withSlide, withWords } from './edit.ts';
import { TextInput, TimeInput } from './fields.tsx';
import { Images } from './Images.tsx';
import { LiveDemoSteps } from './LiveDemoSteps.tsx';
import { OtherCase } from './OtherCase.tsx';
import { SlidePicture } from './SlideList.tsx';

const TARGET_LENGTH = 80;

/** A preview of the selected slide, with warnings about text that does not fit and Markdown problems. */
function Preview({ editing, slide }: Props & { readonly slide: DeckSlide }) {
  const { text, deck } = editing;
  const [fit, setFit] = useState<Fit>('good');
  const body = 'body' in slide ? slide.body : '';
  const { issues } = useMemo(() => renderMarkdown(body, deck.images), [body, deck.images]);
  const warnings = new Set([
    ...(fit === 'good' ? [] : [text(`warning.${fit}`)]),
    ...issues.map(({ issue, target }) =>
      text(`warning.${issue}`, { target: target.slice(0, TARGET_LENGTH) }),
    ),
  ]);
  return (
    <div class="builder-preview">
      <SlidePicture editing={editing} slide={slide} onFit={setFit} />
      <div role="status" {...announced}>
        {[...warnings].map((warning) => (
          <p key={warning} class="builder-notice">
            {warning}
          </p>
        ))}
      </div>
    </div>
  );
}

/** Renders the deck builder's text fields for overriding the title and bullet points of a built-in slide. */
function WordingFields({ editing: { text, change }, slide }: Props & { readonly slide: SlideOf<'course'> }) {
  const source = document.getElementById(slide.id);
  return (source ? textPlacesOf(source) : []).map((place) => {
    const { key, kind, number = 0 } = place;
    const original = originalText(place);
    const own = slide.wording?.[key];
    const reword = (words: string) =>
      change(
        (deck) => withSlide(deck, withWords(slide, key, words === original ? undefined : words)),
        `${slide.id} ${key}`,
      );
    return (
      <TextInput
        key={key}
        label={text(kind, { number })}
        hint={own === undefined ? undefined : text('original', { text: original })}
        rows={kind === 'point' ? 2 : undefined}
        value={own ?? original}
        maxLength={LIMITS.body}
        onChange={reword}
      />
    );
  });
}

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
