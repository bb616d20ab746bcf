/** The form for the learner's bet: a guess of each architecture's downtime and data loss after a power cut. */

import type { Architecture } from '#course/three-architectures/architectures.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { ArchitecturePicture } from '../../ui/drawings/ArchitecturePicture.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { GuessField } from './GuessField.tsx';
import { type BetDraft, guessKinds, withGuess } from './model.ts';
import { betTexts } from './texts.ts';

interface Props {
  readonly id: string;
  readonly architectures: readonly Architecture[];
  readonly draft: BetDraft;
  /** Whether to mark empty fields as errors. */
  readonly marksMissing: boolean;
  readonly change: (draft: BetDraft) => void;
  readonly submit: () => void;
}

export function BetForm({ id, architectures, draft, marksMissing, change, submit }: Props) {
  const text = betTexts(useLang());
  return (
    <form
      class="wager-form"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <p class="widget-note wager-hint">{text('hint')}</p>
      <div class="wager-places">
        {architectures.map((architecture) => (
          <fieldset key={architecture} class="wager-place">
            <legend>{text(`servers.${architecture}`)}</legend>
            <ArchitecturePicture architecture={architecture} />
            <p>{text(`about.${architecture}`)}</p>
            {guessKinds.map((kind) => (
              <GuessField
                key={kind}
                id={`${id}-${architecture}-${kind}`}
                label={text(kind)}
                value={draft[architecture][kind]}
                issue={marksMissing && !draft[architecture][kind] ? { code: 'empty' } : undefined}
                onChange={(guess) => change(withGuess(draft, architecture, kind, guess))}
              />
            ))}
          </fieldset>
        ))}
      </div>
      <Button type="submit" isPrimary>
        {text('submit')}
      </Button>
    </form>
  );
}
