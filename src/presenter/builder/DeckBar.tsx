/** Chooses, names, adds, duplicates and deletes decks. */
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Confirm } from '../../widgets/ui/controls/Confirm.tsx';
import { Select } from '../../widgets/ui/controls/Select.tsx';
import { EMPTY_DECK, LIMITS, type OwnDeck } from '../own/deck.ts';
import { ownDecks } from '../own/storage.ts';
import type { Props } from './context.ts';
import { addDeck } from './deck-library.ts';
import { TextInput } from './fields.tsx';

export function DeckBar({ editing }: Props) {
  const { id, text, deck, decks, unreadable, change, open } = editing;
  const unnamed = text('decks.unnamed');
  const saved = decks.find((listed) => listed.id === id);
  const bar = useRef<HTMLFieldSetElement>(null);
  const [added, setAdded] = useState<string>();
  const [isDeleting, setDeleting] = useState(false);
  useLayoutEffect(() => {
    if (added === undefined) return;
    const input = bar.current?.querySelector('input');
    input?.focus();
    input?.select();
  }, [added]);
  const add = (next: OwnDeck) => {
    const { id: addedId } = addDeck(next, unnamed);
    open(addedId);
    setAdded(addedId);
  };
  const answerDelete = (isSure: boolean) => {
    setDeleting(false);
    if (!isSure) return;
    ownDecks.remove(id);
    open();
  };
  const button = (name: 'new' | 'duplicate' | 'delete', isPossible: boolean, act: () => void) => (
    <button type="button" class="button" aria-disabled={!isPossible} onClick={() => isPossible && act()}>
      {text(`decks.${name}`)}
    </button>
  );
  return (
    <fieldset class="builder-decks" ref={bar} aria-label={text('decks.all')} disabled={id === ''}>
      <Select
        id={useId()}
        label={text('decks.choose')}
        options={(saved ? decks : [...decks, { id, name: unnamed }]).map((listed) => ({
          value: listed.id,
          label: listed.name,
        }))}
        value={id}
        onChange={open}
      />
      {unreadable ? null : (
        <TextInput
          label={text('decks.name')}
          value={deck.name ?? unnamed}
          maxLength={LIMITS.name}
          onChange={(name) => change((current) => ({ ...current, name }), 'name')}
        />
      )}
      {button('new', true, () => add(EMPTY_DECK))}
      {button('duplicate', saved !== undefined && !unreadable, () => add(deck))}
      {button('delete', saved !== undefined, () => setDeleting(true))}
      {isDeleting ? (
        <Confirm
          text={text}
          title={text('decks.deleteTitle', { name: saved?.name ?? unnamed })}
          warning={text('decks.deleteWarning')}
          action={text('decks.deleteConfirm')}
          onAnswer={answerDelete}
        />
      ) : null}
    </fieldset>
  );
}
