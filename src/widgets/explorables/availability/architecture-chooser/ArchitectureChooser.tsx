/** Set recovery targets, hardware and skills to see which architecture fits, and why the others do not. */
import { assess, type Needs, recommend, SKILLS } from '../../../../course/models/architecture/choose.ts';
import { Slider } from '../../../ui/controls/Slider.tsx';
import { Examples } from '../../../ui/explorable/Examples.tsx';
import '../../../ui/controls/fields.css';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { Card } from './Card.tsx';
import './chooser.css';
import { CASES, codecFor, encode, SLIDERS, STOPS, TOPICS, type Topic } from './settings.ts';
import { chooserTexts, describeChoice, minutesText, quantityText } from './texts.ts';

export default function ArchitectureChooser({ lang, topic }: { readonly lang: Lang; readonly topic: Topic }) {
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
  const key = (one: Needs) => JSON.stringify(encode(one));
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={(name) => text(name === 'title' ? `${topic}.title` : name)}
      stageClass="ac"
      stage={
        <>
          <Examples
            lang={lang}
            names={cases}
            label={(name) => text(`case.${name}`)}
            isCurrent={(name) => key(CASES[name]) === key(needs)}
            load={(name) => linked.change(CASES[name])}
          />
          <div class="ac-controls">
            {SLIDERS.map(([name]) => (
              <Slider
                key={name}
                label={text(name)}
                value={needs[name]}
                valueText={valueTexts[name]}
                range={STOPS[name]}
                onChange={(value) => linked.change({ ...needs, [name]: value })}
              />
            ))}
            {candidates.includes('single-node') && (
              <label class="choice-option">
                <input
                  type="checkbox"
                  autocomplete="off"
                  checked={needs.hasSpare}
                  onChange={(event) => linked.change({ ...needs, hasSpare: event.currentTarget.checked })}
                />
                {text('spare')}
              </label>
            )}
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
        </>
      }
      happened={describeChoice(lang, needs, assessments)}
    />
  );
}
