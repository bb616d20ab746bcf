/** The what-if comparison: an alternative run, drawn below the current one at the same scale. */
import { useEffect, useRef } from 'preact/hooks';
import type { WhatIfChange } from '#course/run/what-if.ts';
import type { Texts } from '#i18n/texts.ts';
import { Lanes } from './Lanes.tsx';
import { alignTimeRange, timeRangeOf } from './lanes.ts';
import { Outages } from './Outages.tsx';
import { Steps } from './Steps.tsx';
import type { StoryView } from './story-view.ts';
import type { TimelineText } from './texts.ts';
import type { Comparison, WhatIfView } from './useWhatIfRun.ts';

interface Props {
  readonly text: Texts<TimelineText>;
  readonly story: StoryView;
  readonly comparison: Comparison;
}

const QUESTIONS = {
  'no-device': 'ifNoDevice',
  'with-device': 'ifDevice',
  'shut-down': 'ifShutDown',
  later: 'ifLater',
} as const satisfies Record<WhatIfChange['kind'], TimelineText>;

function questionOf(text: Texts<TimelineText>, change: WhatIfChange): string {
  return text(QUESTIONS[change.kind], 'host' in change ? { host: change.host } : {});
}

function OtherRun({ text, story, comparison, other }: Props & { readonly other: WhatIfView }) {
  const { difference } = other.whatIfRun;
  const title = difference ? questionOf(text, difference) : text('asKept');
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => void root.current?.scrollIntoView({ block: 'nearest' }), [other.whatIfRun]);
  return (
    <div class="timeline-other" ref={root}>
      <p role="status">
        <strong>{title}</strong>
      </p>
      {other.story?.steps.length ? (
        <>
          <Lanes
            text={text}
            story={other.story}
            range={alignTimeRange(timeRangeOf(other.story), timeRangeOf(story))}
          />
          <Outages text={text} story={other.story} />
          <details>
            <summary>{text('otherSteps')}</summary>
            <Steps steps={other.story.steps} startMs={other.story.originMs} />
          </details>
        </>
      ) : (
        <p>{text('otherQuiet')}</p>
      )}
      <div class="button-row">
        <button type="button" class="button" onClick={comparison.swap}>
          {text('swap')}
        </button>
        <button type="button" class="button" onClick={comparison.close}>
          {text('close')}
        </button>
      </div>
    </div>
  );
}

export function WhatIf(props: Props) {
  const { text, comparison } = props;
  const { changes, other, compare } = comparison;
  return (
    <>
      <fieldset class="button-row">
        <legend>{text('whatIf')}</legend>
        {changes.map((change) => (
          <button type="button" class="button" key={change.kind} onClick={() => compare(change)}>
            {questionOf(text, change)}
          </button>
        ))}
        <button type="button" class="button" onClick={() => compare()}>
          {text('keep')}
        </button>
      </fieldset>
      {other ? <OtherRun {...props} other={other} /> : null}
    </>
  );
}
