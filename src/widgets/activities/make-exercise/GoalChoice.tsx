/** Lets the trainer choose each recorded step's goals from the checks whose result changed during that step. */
import type { GoalOffer } from '#course/make-exercise/goals.ts';
import type { RecordedExercise } from '#course/make-exercise/record.ts';
import { Checkbox } from '../../ui/controls/Checkbox.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import type { Draft } from './draft.ts';
import { makeExerciseTexts } from './texts.ts';
import type { Recorder } from './useRecording.ts';

const keyOf = ({ check }: GoalOffer) => JSON.stringify(check);
const isMetByWaiting = ({ caveat }: GoalOffer) => caveat === 'waiting';

/**
 * Returns each step's chosen goals from its offers (candidate goals). The suggested ones are the default, which
 * also replaces a goal of an older draft that is no longer offered.
 */
export function chosenOffers(
  { steps }: RecordedExercise,
  goals: Draft['goals'],
): readonly (readonly GoalOffer[])[] {
  return steps.map(({ offers }, index) => {
    const keys = goals[index];
    const needsDefault = !keys || keys.some((key) => !offers.some((offer) => keyOf(offer) === key));
    return offers.filter((offer) => keys?.includes(keyOf(offer)) || (needsDefault && offer.isSuggested));
  });
}

interface Props {
  readonly recorder: Recorder;
  readonly recorded: RecordedExercise;
  readonly goals: Draft['goals'];
  readonly onChange: (goals: Draft['goals']) => void;
}

export function GoalChoice({ recorder, recorded, goals, onChange }: Props) {
  const lang = useLang();
  const text = makeExerciseTexts(lang);
  const chosen = chosenOffers(recorded, goals);
  const toggle = (step: number, offer: GoalOffer, isOn: boolean) => {
    const others = (chosen[step] ?? []).filter((one) => one !== offer);
    onChange(chosen.with(step, isOn ? [...others, offer] : others).map((offers) => offers.map(keyOf)));
  };
  return (
    <>
      {recorded.steps.every(({ offers }) => offers.every(isMetByWaiting)) ? null : <p>{text('goals.how')}</p>}
      {recorded.differs ? <p class="maker-warning">{text('goals.differs')}</p> : null}
      {recorded.steps.map(({ offers }, step) => (
        <fieldset key={step} class="choice maker-goals">
          <legend class="field-label">
            {recorded.steps.length > 1 ? text('goals.ofStep', { number: step + 1 }) : text('goals.legend')}
          </legend>
          {offers.every(isMetByWaiting) ? (
            <p class="maker-warning">{text(offers.length === 0 ? 'goals.none' : 'goals.onlyWaiting')}</p>
          ) : null}
          {offers.map((offer) => (
            <Checkbox
              key={keyOf(offer)}
              label={
                <>
                  <InlineMarkdown text={recorder.goalText(offer.check, lang)} />
                  {offer.caveat ? <small> {text(`goals.${offer.caveat}`)}</small> : null}
                </>
              }
              value={chosen[step]?.includes(offer) === true}
              onChange={(isOn) => toggle(step, offer, isOn)}
            />
          ))}
          {offers.every(isMetByWaiting) ? null : (
            <p class="field-hint" role="status">
              {chosen[step]?.length ? null : text('goals.choose')}
            </p>
          )}
          {offers.some((offer) => !offer.caveat && !chosen[step]?.includes(offer)) ? (
            <p class="maker-warning">{text('goals.unchosen')}</p>
          ) : null}
        </fieldset>
      ))}
    </>
  );
}
