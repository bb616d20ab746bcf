/**
 * The written exam's navigation: one button per question, grouped by block of course modules and marked if answered
 * or flagged.
 */
import { Flag } from 'lucide-preact';
import type { Attempt } from '#course/exam/attempt.ts';
import { BLOCKS, isInBlock } from '#course/exam/blueprint.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { examTexts } from './texts.ts';
import { blockName } from './topic-names.ts';

interface Props {
  readonly attempt: Attempt;
  readonly answered: readonly string[];
  readonly onGo: (at: number) => void;
}

export function Navigator({ attempt: { questions, flagged, at }, answered, onGo }: Props) {
  const lang = useLang();
  const text = examTexts(lang);
  const button = (key: string, index: number) => {
    const isAnswered = answered.includes(key);
    const isFlagged = flagged.includes(key);
    const state = [text(isAnswered ? 'answered' : 'unanswered'), ...(isFlagged ? [text('flagged')] : [])];
    return (
      <button
        key={key}
        type="button"
        aria-label={`${text('question', { number: index + 1 })}: ${state.join(', ')}`}
        aria-current={index === at ? 'step' : undefined}
        data-answered={isAnswered}
        onClick={() => onGo(index)}
      >
        {index + 1}
        {isFlagged ? <Flag /> : null}
      </button>
    );
  };
  return (
    <nav class="exam-navigator" aria-label={text('allQuestions')}>
      {BLOCKS.map((block) => (
        <div key={block.id}>
          <p>{blockName(lang, block)}</p>
          {questions.map((key, index) => (isInBlock(block, key) ? button(key, index) : null))}
        </div>
      ))}
    </nav>
  );
}
