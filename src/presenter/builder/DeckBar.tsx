/** Chooses, names, adds, duplicates and deletes decks. */
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Confirm } from '#widgets/ui/controls/Confirm.tsx';
import { Select } from '#widgets/ui/controls/Select.tsx';
import { type CustomDeck, EMPTY_DECK, LIMITS } from '../custom/deck.ts';
import type { Props } from './context.ts';
import { addDeck } from './deck-library.ts';
import { TextInput } from './fields.tsx';

export function DeckBar({ editing }: Props) {
  const { id, text, deck, decks, unreadable, change, open, remove } = editing;
  const defaultName = text('decks.unnamed');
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
  const add = (next: CustomDeck) => {
    const { id: addedId } = addDeck(next, defaultName);
    open(addedId);
    setAdded(addedId);
  };
  const answerDelete = (isSure: boolean) => {
    setDeleting(false);
    if (isSure) remove();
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
        options={(saved ? decks : [...decks, { id, name: defaultName }]).map((listed) => ({
          value: listed.id,
          label: listed.name,
        }))}
        value={id}
        onChange={open}
      />
      {unreadable ? null : (
        <TextInput
          label={text('decks.name')}
          value={deck.name ?? defaultName}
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
          title={text('decks.deleteTitle', { name: saved?.name ?? defaultName })}
          warning={text('decks.deleteWarning')}
          action={text('decks.deleteConfirm')}
          onAnswer={answerDelete}
        />
      ) : null}
    </fieldset>
  );
}
