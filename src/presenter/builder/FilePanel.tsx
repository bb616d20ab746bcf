/** The deck builder's panel for exporting and importing decks. An invalid file changes nothing. */
import { useRef, useState } from 'preact/hooks';
import { Button } from '#widgets/ui/controls/Button.tsx';
import { FileDrop } from '#widgets/ui/files/FileDrop.tsx';
import { readText } from '#widgets/ui/files/read-text.ts';
import { pagePath } from '#widgets/ui/frame/page-path.ts';
import { DECK_FILE, parseDeck } from '../custom/deck.ts';
import { deckProblemText } from '../custom/problem-text.ts';
import { exportDeck } from '../custom/saved-deck.ts';
import { LOOK_PARTS, type LookPart } from '../details/stored-details.ts';
import type { Editing, Props } from './context.ts';
import { addDeck, findDuplicateDeck } from './deck-library.ts';
import { type FileMessage, FileMessages, type FileResult } from './fields.tsx';

/** Imports a deck file. Returns a message for the user, and the deck's id if it was added. */
async function importDeck({ lang, text }: Editing, file: File): Promise<FileResult & { id?: string }> {
  const read = await readText(file, DECK_FILE.bytesMax);
  const deck = 'problem' in read ? read : parseDeck(read.text);
  if ('problem' in deck) return { tone: 'failed', message: deckProblemText(lang, deck) };
  const same = findDuplicateDeck(deck, text('decks.unnamed'));
  if (same) return { tone: 'unknown', message: text('file.duplicate', { name: same.name }) };
  const { id, name, isSaved } = addDeck(deck, text('decks.unnamed'));
  return {
    id,
    tone: isSaved ? 'healthy' : 'degraded',
    message: text(isSaved ? 'file.imported' : 'file.unsaved', { name, count: deck.slides.length }),
  };
}

function DeckImport({ editing }: Props) {
  const { text, open } = editing;
  const [messages, setMessages] = useState<readonly FileMessage[]>([]);
  const importAll = async (files: readonly File[]) => {
    const results = [];
    for (const file of files) results.push({ file, ...(await importDeck(editing, file)) });
    setMessages(results);
    const added = results.find(({ id }) => id !== undefined);
    if (added) open(added.id);
  };
  return (
    <>
      <FileDrop label={text('file.import')} accept=".json,application/json" isMultiple onFiles={importAll} />
      <FileMessages messages={messages} />
    </>
  );
}

/** An imported deck can have a logo, colour and footer, which hide those of whoever presents it. */
function CarriedLook({ editing: { lang, text, deck, change } }: Props) {
  const link = useRef<HTMLAnchorElement>(null);
  const remove = () => {
    // The button disappears.
    link.current?.focus();
    change((current) => ({ ...current, logo: undefined, accent: undefined, footer: undefined }));
  };
  return (
    <>
      <a ref={link} href={pagePath(lang, 'presenter')}>
        {text('look.elsewhere')}
      </a>
      {LOOK_PARTS.some((part) => deck[part] !== undefined) ? (
        <p class="builder-check">
          {deck.logo ? <img class="builder-logo" src={deck.logo} alt={text('logo.current')} /> : null}
          {text('look.carried')}
          <Button onClick={remove}>{text('look.remove')}</Button>
        </p>
      ) : null}
    </>
  );
}

export function FilePanel({ editing }: Props) {
  const { id, text, deck } = editing;
  const [omitted, setOmitted] = useState<readonly LookPart[]>([]);
  return (
    <div class="builder-form">
      <CarriedLook editing={editing} />
      <hr />
      <p>{text('file.hint')}</p>
      <p>
        <button type="button" class="button" onClick={() => setOmitted(exportDeck(id, deck))}>
          {text('file.export')}
        </button>
      </p>
      {omitted.map((part) => (
        <p key={part} class="builder-notice" role="alert">
          {text(`file.without.${part}`)}
        </p>
      ))}
      <DeckImport editing={editing} />
    </div>
  );
}
