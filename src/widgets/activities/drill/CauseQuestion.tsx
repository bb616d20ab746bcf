/** The question between closing a ticket and its debrief. */
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Incident } from '../../../course/drill/incident.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { Words } from '../../ui/text/Words.tsx';
import { drillTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly incident: Incident;
  /** Empty if the learner does not know. */
  readonly onAnswer: (id: string) => void;
}

export function CauseQuestion({ lang, incident, onAnswer }: Props) {
  const text = drillTexts(lang);
  const [chosen, setChosen] = useState<string>();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus({ preventScroll: true }), []);
  const submit = (event: Event) => {
    event.preventDefault();
    if (chosen !== undefined) onAnswer(chosen);
  };
  return (
    <form class="drill drill-question" onSubmit={submit}>
      <div class="drill-text">
        <p class="drill-label">{incident.exercise.title}</p>
        <h2 ref={heading} tabIndex={-1} id="drill-question">
          {text('question')}
        </h2>
        <div class="drill-choices" role="radiogroup" aria-labelledby="drill-question">
          {[...incident.choices, { id: '', text: text('unsure') }].map((choice) => (
            <label key={choice.id}>
              <input
                type="radio"
                name="cause"
                required
                checked={chosen === choice.id}
                onChange={() => setChosen(choice.id)}
              />
              <span>
                <Words text={choice.text} />
              </span>
            </label>
          ))}
        </div>
      </div>
      <div class="drill-actions">
        <button type="submit" class="button button-primary">
          {text('answer')}
        </button>
      </div>
    </form>
  );
}
