/** The three architectures as examples, with their downtime and data loss, and how they compare with the talk. */
import type { JSX } from 'preact';
import { formatHours } from '#availability/notation/duration.ts';
import { REPLICATION_MINUTES } from '#course/models/architecture/mean-times.ts';
import { Button, Disclosure, durationText, pagePath, useLang } from '../../../authoring.ts';
import { ARCHITECTURE_RESULTS, talkText } from './architecture-results.ts';
import { withBaseline } from './comparison.ts';
import type { PartProps } from './props.ts';
import { calculatorPresets, exampleOf } from './settings.ts';
import { calculatorTexts } from './texts.ts';

export function Architectures({ linked, isTool }: PartProps): JSX.Element {
  const lang = useLang();
  const text = calculatorTexts(lang);
  const { settings } = linked;
  return (
    <>
      <fieldset class="choice calc-cards">
        <legend class="field-label">{text('presets')}</legend>
        {ARCHITECTURE_RESULTS.map(({ example, annualHours }) => (
          <Button
            key={example}
            class="calc-card"
            data-preset={example}
            aria-current={exampleOf(settings) === example}
            onClick={() => linked.change({ ...withBaseline(settings, calculatorPresets[example]), example })}
          >
            <strong>{text(`preset.${example}`)}</strong>{' '}
            <b>{text('card.perYear', { downtime: formatHours(annualHours, lang) })}</b>{' '}
            <small>{text(`loss.${example}`, { interval: durationText(REPLICATION_MINUTES * 60) })}</small>
          </Button>
        ))}
      </fieldset>
      {!isTool && (
        <Disclosure title={text('talk.title')}>
          <p>
            {talkText(lang)} <a href={pagePath(lang, 'stages/three-stages')}>{text('talk.link')}</a>
          </p>
        </Disclosure>
      )}
    </>
  );
}
