/** The score of the written part, topic by topic. */
import { SHORT_COURSE_PERCENT, type WrittenScore } from '#course/exam/blueprint.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { examTexts } from './texts.ts';
import { blockName, writtenRule } from './topic-names.ts';

export function PassBadge({ isPassed }: { readonly isPassed: boolean }) {
  const lang = useLang();
  return (
    <span class="exam-verdict" data-passed={isPassed}>
      {examTexts(lang)(isPassed ? 'passed' : 'failed')}
    </span>
  );
}

export function WrittenResult({ score }: { readonly score: WrittenScore }) {
  const lang = useLang();
  const low = score.blocks.filter(({ isTooLow }) => isTooLow);
  const text = examTexts(lang);
  return (
    <section class="exam-card">
      <h3>
        {text('written')} <PassBadge isPassed={score.isPassed} />
      </h3>
      <p class="exam-size">
        {text('score', { right: score.right, total: score.total, percent: Math.floor(score.percent) })}
      </p>
      <ul class="exam-blocks">
        {score.blocks.map(({ block, right, total, isTooLow }) => (
          <li key={block.id} data-low={isTooLow}>
            <span>{blockName(lang, block)}</span> <span>{`${right}/${total}`}</span>
            <span class="exam-meter" aria-hidden="true">
              <span style={{ inlineSize: `${(right * 100) / Math.max(1, total)}%` }} />
            </span>
          </li>
        ))}
      </ul>
      {low.map(({ block, right, total }) => (
        <p key={block.id} class="exam-low">
          {text('coreLow', { topic: blockName(lang, block), right, total, core: SHORT_COURSE_PERCENT })}
        </p>
      ))}
      <p class="exam-note">{writtenRule(lang)}</p>
    </section>
  );
}
