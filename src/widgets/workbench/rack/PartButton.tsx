/** A part of the picture as a button that takes it in hand. */
import type { ComponentChildren } from 'preact';
import { isWhole, keyOf, type Part } from '../../../course/models/faults/parts.ts';
import type { Texts } from '../../ui/frame/texts.ts';
import { partName } from '../picture/model/fact-texts.ts';
import { type FaultsText, harmName, harmState } from './texts.ts';

/** What all parts of a picture share. */
export interface Hand {
  readonly text: Texts<FaultsText>;
  /** Id of the panel for the part in hand. */
  readonly panel: string;
  /** Key of the part in hand. */
  readonly held: string | undefined;
  readonly take: (part: Part, isByKeyboard: boolean) => void;
}

/** What the picture shows by the place of a part: whose it is, and what a part without a name is. */
function placeOf(text: Texts<FaultsText>, part: Part): string {
  if (part.kind === 'port') return partName(text, part);
  return part.host === undefined ? '' : partName(text, { ...part, label: '' });
}

function damage(text: Texts<FaultsText>, { harms }: Part): string {
  return harms
    .filter(({ isDone }) => isDone)
    .map((harm) => `; ${harmName(text, harm)}: ${harmState(text, harm)}`)
    .join('');
}

interface Props {
  readonly hand: Hand;
  readonly part: Part;
  readonly class: string;
  readonly children: ComponentChildren;
}

export function PartButton({ hand, part, class: look, children }: Props) {
  const key = keyOf(part);
  const place = placeOf(hand.text, part);
  const damaged = damage(hand.text, part);
  return (
    <button
      type="button"
      class={`rack-part ${look}${isWhole(part) ? '' : ' rack-broken'}`}
      data-part={key}
      tabIndex={-1}
      aria-expanded={hand.held === key}
      aria-controls={hand.panel}
      onClick={({ detail }) => hand.take(part, detail === 0)}
    >
      {place ? <span class="sr-only">{place}</span> : null}
      {children}
      {damaged ? <span class="sr-only">{damaged}</span> : null}
    </button>
  );
}
