/** Changes to a deck, as pure functions. */
import { type CustomDeck, type DeckSlide, imageName, type SlideOf } from '../custom/deck.ts';

const IMAGE_NAME_LENGTH = 18;

export function newSlideId({ slides }: CustomDeck): string {
  let number = 1;
  while (slides.some(({ id }) => id === `slide-own-${number}`)) number++;
  return `slide-own-${number}`;
}

/** Replaces the slide with the same id, or appends it. */
export function withSlide(deck: CustomDeck, slide: DeckSlide): CustomDeck {
  const index = deck.slides.findIndex(({ id }) => id === slide.id);
  return { ...deck, slides: index < 0 ? [...deck.slides, slide] : deck.slides.with(index, slide) };
}

/** Rewords one text of a built-in slide. Without `words`, it is the original again. */
export function withWords(slide: SlideOf<'course'>, key: string, words: string | undefined): DeckSlide {
  const { [key]: _replaced, ...others } = slide.wording ?? {};
  const wording = words === undefined ? others : { ...others, [key]: words };
  return { ...slide, wording: Object.keys(wording).length > 0 ? wording : undefined };
}

export function withoutSlide(deck: CustomDeck, id: string): CustomDeck {
  return { ...deck, slides: deck.slides.filter((slide) => slide.id !== id) };
}

export function withSlideAt(deck: CustomDeck, id: string, index: number): CustomDeck {
  const slide = deck.slides.find((one) => one.id === id);
  if (!slide || index < 0 || index >= deck.slides.length) return deck;
  return { ...deck, slides: withoutSlide(deck, id).slides.toSpliced(index, 0, slide) };
}

/** Adds a slide after the one with the id `previous`, or at the end if the deck has no such slide. */
export function withSlideAfter(deck: CustomDeck, slide: DeckSlide, previous: string | undefined): CustomDeck {
  const index = deck.slides.findIndex(({ id }) => id === previous);
  const appended = withSlide(deck, slide);
  return index < 0 ? appended : withSlideAt(appended, slide.id, index + 1);
}

/** Adds an image under a free name. An image that the deck already has keeps its name. */
export function withImage(
  deck: CustomDeck,
  fileName: string,
  data: string,
): { deck: CustomDeck; name: string } {
  const { images = [] } = deck;
  const known = images.find((image) => image.data === data);
  if (known) return { deck, name: known.name };
  const stem = imageName([...imageName(fileName)].slice(0, IMAGE_NAME_LENGTH).join(''));
  let name = stem;
  for (let number = 2; images.some((image) => image.name === name); number++) name = `${stem}-${number}`;
  return { deck: { ...deck, images: [...images, { name, alt: '', data }] }, name };
}

/** Appends a Markdown reference to the image to a slide's body, unless the slide already shows it. */
export function withImageOn(deck: CustomDeck, slideId: string, name: string): CustomDeck {
  const slide = deck.slides.find(({ id }) => id === slideId);
  if (!slide || !('body' in slide) || slide.body.includes(`](${name})`)) return deck;
  return withSlide(deck, { ...slide, body: `${slide.body.trimEnd()}\n\n![](${name})\n`.trimStart() });
}

export const totalSeconds = ({ slides }: CustomDeck) => slides.reduce((sum, { seconds }) => sum + seconds, 0);
