/** Chooses which steps of the course's live demo a custom deck shows, and their layout. */
import { chosenIndexes, type DemoLayout } from '#course/demo/plan.ts';
import { Checkbox } from '#widgets/ui/controls/Checkbox.tsx';
import { LIMITS, type SlideOf } from '../custom/deck.ts';
import { LayoutSelect } from '../demo/LayoutSelect.tsx';
import { demoStepTexts } from '../demo/texts.ts';
import { useLiveSteps } from '../demo/useLiveSteps.ts';
import type { Props } from './context.ts';
import './demo-steps.css';
import { withSlide } from './edit.ts';

export function LiveDemoSteps({ editing, slide }: Props & { readonly slide: SlideOf<'course'> }) {
  const { lang, change } = editing;
  const text = demoStepTexts(lang);
  const steps = useLiveSteps();
  if (!steps) return <p role="status">{text('loading')}</p>;
  const chosen = chosenIndexes(steps, slide.demo?.steps);
  const choose = (isChosen: (index: number) => boolean) => {
    const ids = steps.filter((_, index) => isChosen(index)).map(({ id }) => id);
    // Scale the slide's duration so that the time per step stays the same.
    const seconds = Math.min(LIMITS.seconds, Math.round((slide.seconds / chosen.length) * ids.length));
    const demo = { ...slide.demo, steps: ids.length < steps.length ? ids : undefined };
    change((deck) => withSlide(deck, { ...slide, seconds, demo }));
  };
  const setLayout = (id: string, layout: DemoLayout | undefined) => {
    const { [id]: _, ...others } = slide.demo?.layouts ?? {};
    const demo = { ...slide.demo, layouts: layout ? { ...others, [id]: layout } : others };
    change((deck) => withSlide(deck, { ...slide, demo }));
  };
  return (
    <fieldset class="builder-live-steps">
      <legend>{text('steps')}</legend>
      <p class="field-hint" role="status">
        {text('stepsHint', { chosen: chosen.length, count: steps.length })}{' '}
        {chosen.length === 1 ? text('lastStep') : null}
      </p>
      <button type="button" class="button" onClick={() => choose(() => true)}>
        {text('all')}
      </button>
      <ul>
        {steps.map(({ id, title }, index) => {
          const isShown = chosen.includes(index);
          return (
            <li key={id}>
              <Checkbox
                label={title}
                value={isShown}
                disabled={isShown && chosen.length === 1}
                onChange={(isOn) => choose((one) => (one === index ? isOn : chosen.includes(one)))}
              />
              {isShown ? (
                <LayoutSelect
                  name={text('layoutOf', { title })}
                  value={slide.demo?.layouts?.[id]}
                  onChange={(layout) => setLayout(id, layout)}
                />
              ) : null}
            </li>
          );
        })}
      </ul>
    </fieldset>
  );
}
