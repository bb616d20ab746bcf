/** The Help button. Its label names the kind of help that the next click gives. */

import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { workbenchTexts } from '../texts.ts';

export interface HelpOffer {
  /** The button text after "Help:", such as "show a hint". */
  readonly label: string;
  readonly give: () => void;
}

interface Props {
  /** The help that the next click gives; undefined when all help has been given. */
  readonly offer: HelpOffer | undefined;
}

export function HelpButton({ offer }: Props) {
  const text = workbenchTexts(useLang());
  return (
    // Not `disabled`, which would drop the keyboard focus. A double click must not skip to the next kind of help.
    <Button class="guide-help" aria-disabled={!offer} onClick={({ detail }) => detail <= 1 && offer?.give()}>
      {offer ? text('help', { offer: offer.label }) : text('noMoreHelp')}
    </Button>
  );
}
