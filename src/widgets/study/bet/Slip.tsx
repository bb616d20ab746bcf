/** The bet form: a guess of downtime and of data loss for each architecture. */

import type { Architecture } from '../../../course/worlds/architectures.ts';
import type { Lang } from '../../../i18n/texts.ts';
import { ArchitecturePicture } from '../../ui/drawings/ArchitecturePicture.tsx';
import { GuessField } from './GuessField.tsx';
import { guessKinds, type Slip as SlipState, withGuess } from './model.ts';
import { wagerTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly places: readonly Architecture[];
  readonly slip: SlipState;
  /** Whether to mark empty fields as errors. */
  readonly marksMissing: boolean;
  readonly change: (slip: SlipState) => void;
  readonly submit: () => void;
}

export function Slip({ lang, id, places, slip, marksMissing, change, submit }: Props) {
  const text = wagerTexts(lang);
  return (
    <form
      class="wager-form"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <p class="wager-hint">{text('hint')}</p>
      <div class="wager-places">
        {places.map((place) => (
          <fieldset key={place} class="wager-place">
            <legend>{text(`servers.${place}`)}</legend>
            <ArchitecturePicture architecture={place} />
            <p>{text(`about.${place}`)}</p>
            {guessKinds.map((kind) => (
              <GuessField
                key={kind}
                lang={lang}
                id={`${id}-${place}-${kind}`}
                label={text(kind)}
                value={slip[place][kind]}
                issue={marksMissing && !slip[place][kind] ? { code: 'empty' } : undefined}
                onChange={(guess) => change(withGuess(slip, place, kind, guess))}
              />
            ))}
          </fieldset>
        ))}
      </div>
      <button type="submit" class="button button-primary">
        {text('submit')}
      </button>
    </form>
  );
}
