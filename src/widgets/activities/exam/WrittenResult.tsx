/** The score of the written part, block by block. */
import { CORE_PERCENT, type WrittenScore } from '../../../course/exam/blueprint.ts';
import { PASS_PERCENT } from '../../../course/progress.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { examTexts } from './texts.ts';

export function Verdict({ lang, isPassed }: { readonly lang: Lang; readonly isPassed: boolean }) {
  return (
    <span class="exam-verdict" data-passed={isPassed}>
      {examTexts(lang)(isPassed ? 'passed' : 'failed')}
    </span>
  );
}

export function WrittenResult({ lang, score }: { readonly lang: Lang; readonly score: WrittenScore }) {
  const text = examTexts(lang);
  return (
    <section class="exam-card">
      <h3>
        {text('written')} <Verdict lang={lang} isPassed={score.isPassed} />
      </h3>
      <p class="exam-size">
        {text('score', { right: score.right, total: score.total, percent: Math.floor(score.percent) })}
      </p>
      <ul class="exam-blocks">
        {score.blocks.map(({ block, right, total, isTooLow }) => (
          <li key={block.id} data-low={isTooLow}>
            <span>
              {text(`block.${block.id}`)}{' '}
              {block.isCore ? (
                <small>{text(isTooLow ? 'coreLow' : 'core', { core: CORE_PERCENT })}</small>
              ) : null}
            </span>{' '}
            <span>{`${right}/${total}`}</span>
            <span class="exam-meter" aria-hidden="true">
              <span style={{ inlineSize: `${(right * 100) / Math.max(1, total)}%` }} />
            </span>
          </li>
        ))}
      </ul>
      <p class="exam-note">{text('writtenRule', { pass: PASS_PERCENT, core: CORE_PERCENT })}</p>
    </section>
  );
}
