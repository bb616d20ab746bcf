/** The pre-flight check of a custom deck: replays each recorded demo. */
import { useMemo, useState } from 'preact/hooks';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { ChecklistItem } from '../preparation/ChecklistItem.tsx';
import { presenterTexts } from '../texts.ts';
import { describeChangedSteps } from './changed-text.ts';
import { deckProblemText } from './problem-text.ts';
import { loadDeck } from './saved-deck.ts';
import { TaskStatus } from './TaskStatus.tsx';
import { deckTexts } from './texts.ts';
import { useDemoTask } from './useDemoTask.ts';

export function DeckPreflight({ id }: { readonly id: string }) {
  const lang = useLang();
  const text = deckTexts(lang);
  const task = useDemoTask();
  const [problems, setProblems] = useState<string>();
  const deck = useMemo(() => loadDeck(id), [id]);
  const shared = { text: presenterTexts(lang) };
  if ('problem' in deck || deck.slides.length === 0)
    return (
      <ChecklistItem {...shared} mark="no">
        {'problem' in deck ? deckProblemText(lang, deck) : text('none.body')}
      </ChecklistItem>
    );
  const demos = deck.slides.filter((slide) => slide.kind === 'demo');
  if (demos.length === 0) return null;
  const check = () =>
    task.run(function* ({ verifyDemo }) {
      const found: string[] = [];
      for (const demo of demos) {
        const changed = yield* verifyDemo(demo, lang);
        if (changed.length > 0)
          found.push(`${demo.title}: ${describeChangedSteps(lang, demo.steps, changed)}`);
      }
      return found.join(' ');
    }, setProblems);
  const hasFailed = Boolean(problems) || task.error !== undefined;
  return (
    <ChecklistItem {...shared} mark={hasFailed ? 'no' : problems === undefined ? 'open' : 'yes'}>
      <TaskStatus text={text} task={task}>
        {problems === undefined ? text('demo.unchecked') : problems || text('demo.unchanged')}
      </TaskStatus>
      <button type="button" class="button" onClick={check}>
        {text('demo.checkAll')}
      </button>
    </ChecklistItem>
  );
}
