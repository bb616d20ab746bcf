/**
 * The state of the widget in which the learner bets on the downtime and data loss after a power cut. The server
 * renders an empty form; the browser then loads the saved bet.
 */
import { useLayoutEffect, useState } from 'preact/hooks';
import type { Architecture } from '#course/three-architectures/architectures.ts';
import { useConfirm } from '../../ui/controls/useConfirm.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { architecturesOf, type Bet, type BetDraft, completeBet, emptyBetDraft } from './model.ts';
import { deleteBet, onBetChange, storeBet, storedBet } from './storage.ts';
import { betTexts } from './texts.ts';

/**
 * Selects the status message. A bet was just saved (`placed`), loaded (`found`) or deleted (`forgotten`). With
 * `memory` and `locked` it could not be saved; with `damaged` and `newer` the saved bet cannot be read.
 */
export type BetStatus =
  | 'start'
  | 'placed'
  | 'found'
  | 'memory'
  | 'locked'
  | 'damaged'
  | 'newer'
  | 'changing'
  | 'forgotten'
  | 'incomplete';

interface State {
  readonly draft: BetDraft;
  /** The placed bet. It stays in force while the form is reopened to change it. */
  readonly placed: Bet | undefined;
  readonly isOpen: boolean;
  readonly status: BetStatus;
}

const blank: State = { draft: emptyBetDraft, placed: undefined, isOpen: true, status: 'start' };

/**
 * Returns the bet form's state and actions. `asked` lists the architectures to bet on; a saved bet that covers more
 * keeps them all.
 */
export function useBet(asked: readonly Architecture[]) {
  const [state, setState] = useState<State>(blank);
  const text = betTexts(useLang());
  const { askFirst, dialog } = useConfirm();
  // Read the saved bet before the user can type, or it would overwrite their input.
  useLayoutEffect(() => {
    const read = () => {
      const stored = storedBet();
      if (stored.kind === 'placed')
        setState({
          draft: { ...emptyBetDraft, ...stored.wager },
          placed: stored.wager,
          isOpen: false,
          status: 'found',
        });
      else setState({ ...blank, status: stored.kind === 'none' ? 'start' : stored.kind });
    };
    read();
    return onBetChange(read);
  }, []);
  const saved = state.placed ? architecturesOf(state.placed) : [];
  const places = saved.length > asked.length ? saved : asked;
  return {
    ...state,
    places,
    dialog,
    fill: (draft: BetDraft) => setState({ ...state, draft }),
    reopen: () => setState({ ...state, isOpen: true, status: 'changing' }),
    submit: () => {
      const bet = completeBet(state.draft, places);
      if (!bet) return setState({ ...state, status: 'incomplete' });
      setState({ draft: state.draft, placed: bet, isOpen: false, status: storeBet(bet) });
    },
    forget: () => {
      const hasGuess = Object.values(state.draft).some((guesses) => Object.keys(guesses).length > 0);
      const question = { title: text('deleteTitle'), warning: text('deleteWarning'), action: text('delete') };
      askFirst((hasGuess || storedBet().kind !== 'none') && question, () => {
        deleteBet();
        setState({ ...blank, status: 'forgotten' });
      });
    },
  };
}
