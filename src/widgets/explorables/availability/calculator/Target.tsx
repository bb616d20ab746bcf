/** Renders the availability calculator's controls for reaching a target. `OFFERS` double the MTBF or halve the MTTR. */
import type { JSX } from 'preact';
import { rangeIssue } from '#availability/issue.ts';
import { hoursOf } from '#availability/notation/time-unit.ts';
import { countedHours, soughtKinds, timeRange } from '#course/models/calculator/model.ts';
import { Button, Choice, Disclosure, useLang } from '../../../authoring.ts';
import { Ruler } from '../nines-ruler/Ruler.tsx';
import { OFFERS, toggleOffer } from './comparison.ts';
import { chooseSought } from './entry.ts';
import { Formula } from './Formula.tsx';
import type { ResultProps } from './props.ts';
import { summarize, summarizeBefore } from './sentences.ts';
import { calculatorTexts } from './texts.ts';
import { chainUrl } from './tool-link.ts';
import { useEdit } from './useEdit.ts';
import { useOpenedByLink } from './useOpenedByLink.ts';

export function Target(props: ResultProps): JSX.Element {
  const { linked, shownState, view } = props;
  const lang = useLang();
  const text = calculatorTexts(lang);
  const { settings } = linked;
  const { enter, listeners } = useEdit(linked);
  return (
    <Disclosure
      title={text('target')}
      note={text('target.note')}
      isOpen={useOpenedByLink(linked, settings.offer)}
    >
      <div class="calc-scale" {...listeners}>
        <Ruler
          unavailability={view.value.unavailability}
          comparison={{
            before: summarizeBefore(lang, shownState)?.unavailability,
            reached: view.slideClass,
            yearHours: countedHours('year', settings),
          }}
          valueText={text('scaleValue', { ...summarize(lang, settings, view) })}
          onChange={(value) => enter({ of: 'availability', value })}
        />
      </div>
      <div class="button-row">
        {OFFERS.map((offer) => (
          <Button
            key={offer}
            aria-pressed={settings.offer === offer}
            disabled={OFFERS.some((time) =>
              rangeIssue(hoursOf(toggleOffer(settings, offer)[time]), timeRange),
            )}
            onClick={() => linked.change(toggleOffer(settings, offer))}
          >
            {text(`offer.${offer}`)}
          </Button>
        ))}
      </div>
      <Choice
        {...linked.field('sought')}
        onChange={(sought) => linked.change(chooseSought(settings, sought) ?? settings)}
        legend={text('sought')}
        options={soughtKinds
          .filter((value) => value === settings.sought || chooseSought(settings, value))
          .map((value) => ({ value, label: value === 'availability' ? text(value) : value.toUpperCase() }))}
      />
      <Formula {...props} />
      {props.isTool && (
        <p class="widget-note calc-chain">
          {text('chain')} <a href={chainUrl(lang, view.value.unavailability)}>{text('chain.link')}</a>{' '}
          {settings.service && text('chain.service')}
        </p>
      )}
    </Disclosure>
  );
}
