/** The mistake that people usually make in a lab, to be looked at without making it. */

import type { Exercise } from '../../../course/exercise/exercise.ts';
import { Words } from '../../ui/text/Words.tsx';
import { reveal } from '../../workbench/guide/reveal.ts';
import { loadAllPrograms } from '../../workbench/scene/page-scenes.ts';
import type { GuideProps } from './guide-props.ts';
import { labTexts } from './texts.ts';

interface Props extends GuideProps {
  readonly mistake: NonNullable<Exercise['mistake']>;
}

export function Mistake({ lang, guide, mistake }: Props) {
  const text = labTexts(lang);
  const { aside } = guide.view.value;
  const { step, wayBack } = mistake;
  const isShown = aside === 'mistake' || aside === 'way-back';
  return (
    <details class="lab-mistake" onToggle={({ currentTarget }) => reveal(currentTarget)}>
      <summary>{text('mistake', { title: step.title })}</summary>
      <p>
        <Words text={step.task} />
      </p>

      <div class="button-row">
        <button
          type="button"
          class="button"
          disabled={aside !== undefined}
          onClick={() => loadAllPrograms().then(() => guide.showMistake())}
        >
          {text('showMistake')}
        </button>
        <button
          type="button"
          class="button"
          disabled={aside !== 'mistake'}
          onClick={() => loadAllPrograms().then(() => guide.showWayBack())}
        >
          {text('showWayBack')}
        </button>
      </div>

      {isShown ? (
        <p role="status" ref={reveal}>
          <Words text={step.done} />
        </p>
      ) : null}
      {aside === 'way-back' ? (
        <p role="status" ref={reveal}>
          <Words text={`${wayBack.task} ${wayBack.done}`} />
        </p>
      ) : null}
    </details>
  );
}
