/** Chooses, names, adds, duplicates and deletes decks. */
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Select } from '../../widgets/ui/controls/Select.tsx';
import { Dialog } from '../../widgets/ui/frame/Dialog.tsx';
import { EMPTY_DECK, LIMITS, type OwnDeck } from '../own/deck.ts';
import { ownDecks } from '../own/storage.ts';
import type { Props } from './context.ts';
import { addDeck } from './deck-library.ts';
import { TextInput } from './fields.tsx';

function DeleteDialog({
  editing,
  name,
  onClose,
}: Props & { readonly name: string; readonly onClose: () => void }) {
  const { id, text, open } = editing;
  const answer = (isConfirmed: boolean) => (event: { readonly currentTarget: Element }) => {
    event.currentTarget.closest('dialog')?.close();
    if (!isConfirmed) return;
    ownDecks.remove(id);
    open();
  };
  return (
    <Dialog title={text('decks.deleteTitle', { name })} close={text('close')} onClose={onClose}>
      <div class="builder-form">
        <p>{text('decks.deleteWarning')}</p>
        <p class="button-row">
          <button type="button" class="button button-primary" onClick={answer(true)}>
            {text('decks.deleteConfirm')}
          </button>
          <button type="button" class="button" onClick={answer(false)}>
            {text('cancel')}
          </button>
        </p>
      </div>
    </Dialog>
  );
}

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
        <DeleteDialog editing={editing} name={saved?.name ?? unnamed} onClose={() => setDeleting(false)} />
      ) : null}
    </fieldset>
  );
}
