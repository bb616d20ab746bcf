/** The quiz questions of a part of the course, to add as slides. */
import { useEffect, useId, useState } from 'preact/hooks';
import { moduleOfKey } from '#course/quiz/key.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import type { Lang } from '#i18n/language.ts';
import { pictureTexts } from '#widgets/study/pictures/texts.ts';
import { loadBank, loadPictureEntries, loadQuestions } from '#widgets/study/quiz/load-bank.ts';
import { Select } from '#widgets/ui/controls/Select.tsx';
import { loadWithRetry } from '#widgets/ui/frame/import-with-retry.ts';
import { InlineMarkdown } from '#widgets/ui/text/InlineMarkdown.tsx';
import type { Props } from './context.ts';
import { newSlideId, withoutSlide } from './edit.ts';

const QUESTION_SECONDS = 90;

/** The examples of the modules' picture questions, and then the first variants of its text questions. */
async function questionsOf(lang: Lang, modules: readonly string[]): Promise<readonly LocalQuestion[]> {
  const [entries, bank] = await Promise.all([loadPictureEntries(lang), loadBank(lang, modules)]);
  const examples = entries.flatMap(({ id, example }) => (modules.includes(moduleOfKey(id)) ? example : []));
  const pictures = await loadQuestions(lang, [], examples);
  return [...pictures.values(), ...bank.map(({ variants }) => variants[0])];
}

export function QuestionPicker({ editing: { lang, text, parts, deck, change, insert } }: Props) {
  const [part, setPart] = useState(0);
  const [banks, setBanks] = useState<Readonly<Record<number, readonly LocalQuestion[]>>>({});
  useEffect(() => {
    const modules = parts[part]?.modules.map(({ id }) => id) ?? [];
    void loadWithRetry(() => questionsOf(lang, modules)).then((bank) =>
      setBanks((known) => ({ ...known, [part]: bank })),
    );
  }, [part]);
  const toggle = (key: string, slideId: string | undefined) =>
    slideId
      ? change((current) => withoutSlide(current, slideId))
      : insert({ kind: 'question', id: newSlideId(deck), key, notes: '', seconds: QUESTION_SECONDS });
  return (
    <div class="builder-form">
      <Select
        id={useId()}
        label={text('part')}
        options={parts.map(({ title }, index) => ({ value: index, label: title }))}
        value={part}
        onChange={setPart}
        hint={text('questionHint')}
      />
      <ul class="builder-questions">
        {banks[part]?.map((question) => {
          const slide = deck.slides.find((one) => one.kind === 'question' && one.key === question.id);
          return (
            <li key={question.id}>
              <label>
                <input
                  type="checkbox"
                  checked={slide !== undefined}
                  onChange={() => toggle(question.id, slide?.id)}
                />
                <span>
                  {question.type === 'picture' ? (
                    <b>
                      {text('pictureQuestion', {
                        topic: pictureTexts(lang)(`topic.${question.family}`),
                      })}{' '}
                    </b>
                  ) : null}
                  <InlineMarkdown text={question.question} />
                </span>
              </label>
            </li>
          );
        }) ?? <li>{text('question.loading')}</li>}
      </ul>
    </div>
  );
}
