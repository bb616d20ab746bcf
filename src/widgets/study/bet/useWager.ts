/** The state of the bet widget: an empty form on the server, then the bet saved in the browser. */
import { useLayoutEffect, useState } from 'preact/hooks';
import type { Architecture } from '../../../course/worlds/architectures.ts';
import { completeWager, emptySlip, placesOf, type Slip, type Wager } from './model.ts';
import { forgetWager, isInTalk, onWagerChange, storedWager, storeWager } from './storage.ts';

export type Happening =
  | 'start'
  | 'placed'
  | 'found'
  | 'talk'
  | 'memory'
  | 'locked'
  | 'damaged'
  | 'newer'
  | 'changing'
  | 'forgotten'
  | 'incomplete';

interface State {
  readonly slip: Slip;
  /** The placed bet. It stays in force while the form is reopened to change it. */
  readonly placed: Wager | undefined;
  readonly isOpen: boolean;
  readonly happening: Happening;
}

const blank: State = { slip: emptySlip, placed: undefined, isOpen: true, happening: 'start' };

/** `asked` lists the architectures to bet on. A saved bet that covers more keeps them all. */
export function useWager(asked: readonly Architecture[]) {
  const [state, setState] = useState<State>(blank);
  // Read the saved bet before the user can type, or it would overwrite their input.
  useLayoutEffect(() => {
    const read = () => {
      const stored = storedWager();
      if (stored.kind === 'placed')
        setState({
          slip: { ...emptySlip, ...stored.wager },
          placed: stored.wager,
          isOpen: false,
          happening: isInTalk() ? 'talk' : 'found',
        });
      else setState({ ...blank, happening: stored.kind === 'none' ? 'start' : stored.kind });
    };
    read();
    return onWagerChange(read);
  }, []);
  const kept = state.placed ? placesOf(state.placed) : [];
  const places = kept.length > asked.length ? kept : asked;
  return {
    ...state,
    places,
    fill: (slip: Slip) => setState({ ...state, slip }),
    reopen: () => setState({ ...state, isOpen: true, happening: 'changing' }),
    submit: () => {
      const wager = completeWager(state.slip, places);
      if (!wager) return setState({ ...state, happening: 'incomplete' });
      setState({ slip: state.slip, placed: wager, isOpen: false, happening: storeWager(wager) });
    },
    forget: () => {
      forgetWager();
      setState({ ...blank, happening: 'forgotten' });
    },
  };
}
