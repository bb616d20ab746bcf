/**
 * Lets the reader set recovery targets, hardware and skills, and shows which architecture fits and why the others do
 * not.
 */
import { assess, recommend, SKILLS } from '#course/models/architecture/choose.ts';
import type { Lang } from '#i18n/language.ts';
import { Checkbox } from '../../../ui/controls/Checkbox.tsx';
import { Presets } from '../../../ui/controls/Presets.tsx';
import { Slider } from '../../../ui/controls/Slider.tsx';
import { withErrorBoundary } from '../../../ui/frame/ErrorBoundary.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { Card } from './Card.tsx';
import './chooser.css';
import { LOW_RPOS, meetsOneMinute, missedRpo } from './guess.ts';
import { CASES, codecFor, STOPS, TOPICS, type Topic } from './settings.ts';
import { chooserTexts, describeChoice, minutesText, quantityText } from './texts.ts';

function ArchitectureChooser({ lang, topic }: { readonly lang: Lang; readonly topic: Topic }) {
  const text = chooserTexts(lang);
  const linked = useLinkedSettings(codecFor(topic));
  const needs = linked.settings;
  const { cases, candidates } = TOPICS[topic];
  const assessments = candidates.map((architecture) => assess(architecture, needs));
  const valueTexts = {
    rtoMinutes: minutesText(lang, needs.rtoMinutes),
    rpoMinutes: minutesText(lang, needs.rpoMinutes),
    servers: `${needs.servers}`,
    gigabits: quantityText(lang, needs.gigabits, 'Gbit/s'),
    skill: text(`skill.${SKILLS[needs.skill] ?? 'basic'}`),
  };
  const slider = (name: keyof typeof STOPS) => (
    <Slider label={text(name)} {...linked.field(name)} valueText={valueTexts[name]} range={STOPS[name]} />
  );
  const guess =
    topic === 'stages'
      ? {
          options: { yes: text('guess.yes'), no: text('guess.no') },
          outcome: meetsOneMinute(needs),
        }
      : {
          options: Object.fromEntries(LOW_RPOS.map((minutes) => [minutes, minutesText(lang, minutes)])),
          outcome: missedRpo(needs)?.toString(),
        };
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={(name) => text(name === 'noScript' ? name : `${topic}.${name}`)}
      guess={guess}
      stageClass="widget-stack widget-pinned ac"
      summary={describeChoice(lang, needs, assessments)}
      more={
        <>
          <Presets
            lang={lang}
            linked={linked}
            presets={CASES}
            label={(name) => text(`case.${name}`)}
            names={cases}
          />
          <div class="ac-controls ac-means">
            {slider('servers')}
            {slider('gigabits')}
            {slider('skill')}
            {candidates.includes('single-node') && (
              <Checkbox label={text('spare')} {...linked.field('hasSpare')} />
            )}
          </div>
        </>
      }
    >
      <div class="ac-controls ac-targets">
        {slider('rtoMinutes')}
        {slider('rpoMinutes')}
        <p class="widget-note">{text('legend')}</p>
      </div>
      <div class="drawing ac-cards">
        {assessments.map((assessment) => (
          <Card
            key={assessment.architecture}
            lang={lang}
            needs={needs}
            assessment={assessment}
            isRecommended={assessment === recommend(assessments)}
            showsCapacity={topic === 'storage'}
          />
        ))}
      </div>
    </LinkedFrame>
  );
}

export default withErrorBoundary(ArchitectureChooser);
