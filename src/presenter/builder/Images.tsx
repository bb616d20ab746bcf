/** The deck's images: upload, describe, put on the open slide, remove. */
import { X } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { FileDrop } from '#widgets/ui/files/FileDrop.tsx';
import { type CustomDeck, type DeckImage, IMAGE_TYPES, LIMITS } from '../custom/deck.ts';
import type { Props } from './context.ts';
import { withImage, withImageOn } from './edit.ts';
import { type FileMessage, FileMessages, type FileResult, IconButton, TextInput } from './fields.tsx';
import { imageProblemText, readImage } from './read-image.ts';

interface ImagesProps extends Props {
  readonly slideId: string;
}

function ImageRow({
  editing: { text, change },
  slideId,
  image,
}: ImagesProps & { readonly image: DeckImage }) {
  const { name } = image;
  const replace = (replacement: readonly DeckImage[]) => (deck: CustomDeck) => ({
    ...deck,
    images: deck.images?.flatMap((one) => (one.name === name ? replacement : one)),
  });
  return (
    <li>
      <img src={image.data} alt="" />
      <TextInput
        label={text('image.alt', { name })}
        value={image.alt}
        maxLength={LIMITS.alt}
        onChange={(alt) => change(replace([{ ...image, alt }]), `alt ${name}`)}
      />
      <button type="button" class="button" onClick={() => change((deck) => withImageOn(deck, slideId, name))}>
        {text('image.insert')}
        <span class="sr-only">: {name}</span>
      </button>
      <IconButton label={text('image.remove', { name })} onClick={() => change(replace([]))}>
        <X />
      </IconButton>
    </li>
  );
}

export function Images({ editing, slideId }: ImagesProps) {
  const { lang, text, deck, change } = editing;
  const [messages, setMessages] = useState<readonly FileMessage[]>([]);
  const upload = async (file: File): Promise<FileResult> => {
    const read = await readImage(file, LIMITS.imageBytes);
    if ('problem' in read)
      return { tone: 'failed', message: imageProblemText(lang, read.problem, LIMITS.imageBytes) };
    let isOnSlide = false;
    const isAdded = change((current) => {
      const added = withImage(current, file.name, read.data);
      const next = withImageOn(added.deck, slideId, added.name);
      isOnSlide = next === current;
      return next;
    });
    if (!isAdded) return { tone: 'failed', message: text('image.noRoom') };
    if (isOnSlide) return { tone: 'unknown', message: text('image.duplicate') };
    return { tone: 'healthy', message: text(read.isScaled ? 'image.scaled' : 'image.added') };
  };
  const uploadAll = async (files: readonly File[]) => {
    const results: FileMessage[] = [];
    for (const file of files) results.push({ file, ...(await upload(file)) });
    setMessages(results);
  };
  return (
    <div class="builder-form">
      <FileDrop label={text('image.add')} accept={IMAGE_TYPES.join()} isMultiple onFiles={uploadAll} />
      <FileMessages messages={messages} />
      {deck.images?.length ? (
        <ul class="builder-images" aria-label={text('image.all')}>
          {deck.images.map((image) => (
            <ImageRow key={image.name} editing={editing} slideId={slideId} image={image} />
          ))}
        </ul>
      ) : null}
    </div>
  );
}
