/**
 * The frame of a lesson's small figure. The build draws every state, and radio buttons choose the visible one through
 * CSS, so the figure needs no script. Print shows all states. A slide takes the picture of a single state.
 */
import type { ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import '../../../widgets/ui/drawings/drawing.css';
import { OnlyState } from './view.ts';
import './small-figure.css';

/** The style sheet has one rule per state. */
const MAX_STATES = 6;

export interface FigureState {
  /** The text of the button that selects this state. A figure with a single state has no buttons. */
  readonly label?: string;
  readonly picture: ComponentChildren;
  /** A short sentence that opens the caption in bold. */
  readonly result?: string;
  /** One or two sentences that say what the picture shows. Screen readers announce them with the button. */
  readonly caption: ComponentChildren;
}

interface Props {
  /** Unique on the page. */
  readonly id: string;
  /** The figure's accessible name. */
  readonly title: string;
  readonly states: readonly FigureState[];
}

export function SmallFigure({ id, title, states }: Props) {
  if (states.length > MAX_STATES) throw new Error(`The figure "${id}" has more than ${MAX_STATES} states.`);
  const only = useContext(OnlyState);
  if (only !== undefined) {
    const state = states[only - 1];
    if (!state) throw new Error(`The figure "${id}" has no state ${only}. Use 1 to ${states.length}.`);
    return <div class="small-figure-picture drawing">{state.picture}</div>;
  }
  const name = `figure-${id}`;
  return (
    <figure class="small-figure not-content" id={name} aria-label={title} data-pagefind-ignore>
      {states.length > 1 && (
        <div class="small-figure-choice" role="radiogroup" aria-label={title}>
          {states.map(({ label }, at) => (
            <label key={label}>
              <input type="radio" name={name} checked={at === 0} aria-describedby={`${name}-${at}`} />
              <span>{label}</span>
            </label>
          ))}
        </div>
      )}
      <div class="small-figure-states">
        {states.map(({ label, picture, result, caption }, at) => (
          <div class="small-figure-state" key={label}>
            {label && <p class="small-figure-label">{label}</p>}
            <div class="small-figure-picture drawing">{picture}</div>
            <p class="small-figure-caption" id={`${name}-${at}`}>
              {result && <b>{result} </b>}
              {caption}
            </p>
          </div>
        ))}
      </div>
    </figure>
  );
}
