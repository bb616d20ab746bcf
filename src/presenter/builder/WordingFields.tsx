/** Renders the deck builder's text fields for overriding the title and bullet points of a built-in slide. */
import { LIMITS, type SlideOf } from '../custom/deck.ts';
import { originalText, textPlacesOf } from '../custom/wording.ts';
import type { Props } from './context.ts';
import { withSlide, withWords } from './edit.ts';
import { TextInput } from './fields.tsx';

export function WordingFields({
  editing: { text, change },
  slide,
}: Props & { readonly slide: SlideOf<'course'> }) {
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
