/** The three architectures as examples, with their downtime and data loss, and how they compare with the talk. */
import type { JSX } from 'preact';
import { formatHours, spellDuration } from '#availability/notation/duration.ts';
import { REPLICATION_MINUTES } from '#course/models/architecture/mean-times.ts';
import { durationText } from '#i18n/duration.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { pagePath } from '../../../ui/frame/page-path.ts';
import { rulerTexts } from '../nines-ruler/texts.ts';
import { ARCHITECTURE_RESULTS, talkText } from './architecture-results.ts';
import './architectures.css';
import { withBaseline } from './comparison.ts';
import type { PartProps } from './props.ts';
import { calculatorPresets, exampleOf } from './settings.ts';
import { calculatorTexts } from './texts.ts';

export function Architectures({ lang, linked, isTool }: PartProps): JSX.Element {
  const text = calculatorTexts(lang);
  const { settings } = linked;
  const { mtbf, mttr } = calculatorPresets.server;
  return (
    <div class="calc-architectures">
      <p class="calc-examples">
        {text('examples', { life: spellDuration(mtbf, lang), repair: spellDuration(mttr, lang) })}
      </p>
      <fieldset class="choice calc-cards" aria-label={text('presets')}>
        {ARCHITECTURE_RESULTS.map(({ example, annualHours, reached }) => (
          <Button
            key={example}
            class="calc-card"
            data-preset={example}
            aria-current={exampleOf(settings) === example}
            onClick={() => linked.change({ ...withBaseline(settings, calculatorPresets[example]), example })}
          >
            <strong>{text(`preset.${example}`)}</strong>{' '}
            <span class="calc-card-class">
              {text('card.class', { name: rulerTexts(lang)(`class.${reached}`) })}
            </span>{' '}
            <span>{text('card.downtime')}</span>{' '}
            <span>{text('card.perYear', { downtime: formatHours(annualHours, lang) })}</span>{' '}
            <span>{text('card.loss')}</span>{' '}
            <span>{text(`loss.${example}`, { interval: durationText(REPLICATION_MINUTES * 60) })}</span>
          </Button>
        ))}
      </fieldset>
      {!isTool && (
        <p class="calc-talk">
          {talkText(lang)} <a href={pagePath(lang, 'stages/three-stages')}>{text('talk.link')}</a>
        </p>
      )}
    </div>
  );
}
