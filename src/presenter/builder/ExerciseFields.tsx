/** The fields for an exercise slide's target: its link, a drill's case number or a custom exercise's file. */
import { useId, useState } from 'preact/hooks';
import { parseCase } from '#course/drill/case-number.ts';
import { fileNameOf } from '#course/files/file-name.ts';
import { saveFile } from '#widgets/ui/browser/save-file.ts';
import { CopyButton } from '#widgets/ui/frame/CopyButton.tsx';
import { publicAddress, reachOf } from '#widgets/ui/frame/public-address.ts';
import { LIMITS, type SlideOf } from '../custom/deck.ts';
import { isScannable } from '../custom/ExerciseBody.tsx';
import { exercisePath } from '../custom/exercise-path.ts';
import type { Props } from './context.ts';
import { withSlide } from './edit.ts';

interface FieldProps extends Props {
  readonly slide: SlideOf<'exercise'>;
}

function CaseInput({
  editing: { text, tickets, change },
  slide,
  number,
}: FieldProps & { readonly number: number }) {
  const id = useId();
  const [draft, setDraft] = useState<string>();
  const found = parseCase(tickets, draft ?? String(number));
  const ticketOf = (caseNumber: number) =>
    tickets.find((ticket) => parseCase([ticket], String(caseNumber)) !== undefined);
  const choose = (chosen: number) => {
    const [before, after] = [ticketOf(number), ticketOf(chosen)];
    // Switch to the new ticket's title and teaser, unless the presenter has edited them.
    const title = after && slide.title === before?.title ? after.title.slice(0, LIMITS.title) : slide.title;
    const body = after && slide.body === before?.teaser ? after.teaser : slide.body;
    change((deck) => withSlide(deck, { ...slide, title, body, exercise: { kind: 'drill', case: chosen } }));
  };
  return (
    <div class="field">
      <label class="field-label" for={id}>
        {text('exercise.case')}
      </label>
      <input
        class="input"
        id={id}
        type="text"
        inputMode="numeric"
        value={draft ?? number}
        aria-invalid={!found}
        aria-describedby={`${id}-hint`}
        onInput={({ currentTarget: { value } }) => {
          setDraft(value);
          const typed = parseCase(tickets, value);
          if (typed) choose(typed.number);
        }}
        onBlur={() => found && setDraft(undefined)}
      />
      <p class={found ? 'field-hint' : 'field-issue'} id={`${id}-hint`}>
        {text(found ? 'exercise.caseHint' : 'exercise.caseInvalid', { number })}
      </p>
    </div>
  );
}

export function ExerciseFields({ editing, slide }: FieldProps) {
  const { lang, text } = editing;
  const { exercise } = slide;
  const address = publicAddress(exercisePath(lang, exercise));
  const reach = reachOf(address);
  return (
    <>
      {exercise.kind === 'drill' ? (
        <CaseInput editing={editing} slide={slide} number={exercise.case} />
      ) : null}
      {exercise.kind === 'own' ? <p class="field-hint">{text('exercise.copy')}</p> : null}
      {isScannable(address) ? null : <p class="builder-notice">{text('exercise.noCode')}</p>}
      {reach === 'anyone' ? null : <p class="builder-notice">{text(`exercise.${reach}`)}</p>}
      <div class="builder-check">
        {exercise.kind === 'own' ? (
          <button
            type="button"
            class="button"
            onClick={() =>
              saveFile(fileNameOf(['exercise', slide.title], 'yaml'), exercise.file, 'application/yaml')
            }
          >
            {text('exercise.download')}
          </button>
        ) : null}
        <CopyButton
          label={text('exercise.copyLink')}
          copied={text('exercise.copied')}
          refused={text('exercise.copyRefused')}
          content={async () => address}
        />
      </div>
    </>
  );
}
