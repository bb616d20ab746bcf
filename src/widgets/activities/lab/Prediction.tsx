/**
 * Asks the learner to predict a step's outcome, and later compares the prediction with the result. It never counts
 * towards a grade.
 */
import type { Prediction } from '#course/exercise/exercise.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import { AnswerCard } from '../../study/quiz/AnswerCard.tsx';
import { quizTexts } from '../../study/quiz/texts.ts';
import { useRequiredChoice } from '../../study/quiz/useRequiredChoice.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown, Paragraph } from '../../ui/text/InlineMarkdown.tsx';
import { labTexts } from './texts.ts';

interface Props {
  readonly prediction: Prediction;
}

const FORM_ID = 'lab-prediction';

export function PredictButtons({ onSkip }: { readonly onSkip: () => void }) {
  const text = labTexts(useLang());
  return (
    <>
      <Button onClick={onSkip}>{text('predict.skip')}</Button>
      <Button type="submit" form={FORM_ID} isPrimary>
        {text('predict.submit')}
      </Button>
    </>
  );
}

/** The form that asks for a prediction. `onPredict` receives the id of the chosen option. */
export function Predict({ prediction, onPredict }: Props & { readonly onPredict: (option: string) => void }) {
  const text = labTexts(useLang());
  const { onSubmit, radio } = useRequiredChoice('prediction', onPredict);
  return (
    <form class="question guide-box lab-predict" id={FORM_ID} onSubmit={onSubmit}>
      <fieldset>
        <legend>
          <InlineMarkdown text={`${text('predict')} ${prediction.text}`} />
        </legend>
        <div class="answer-cards">
          {prediction.options.map((option) => (
            <AnswerCard key={option.id} text={option.text}>
              <input {...radio} value={option.id} />
            </AnswerCard>
          ))}
        </div>
      </fieldset>
    </form>
  );
}

interface ResultProps extends Props {
  readonly predicted: string | undefined;
  /**
   * The prediction's question with the actual outcome marked as right; undefined until the step's goals are reached.
   */
  readonly outcome: LocalQuestion | undefined;
}

/** Grades the prediction against the outcome; undefined if it was skipped or the outcome is not known yet. */
function verdictOf({ prediction, predicted, outcome }: ResultProps) {
  const index = prediction.options.findIndex(({ id }) => id === predicted);
  const predictedOption = outcome && 'options' in outcome ? outcome.options[index] : undefined;
  return predictedOption && (predictedOption.right ? 'right' : 'wrong');
}

export function PredictionResult({ prediction, predicted, outcome }: ResultProps) {
  const lang = useLang();
  const text = labTexts(lang);
  const predictedOption = prediction.options.find(({ id }) => id === predicted);
  const options = outcome && 'options' in outcome ? outcome.options : [];
  const actualOption = options.find(({ right }) => right);
  const verdict = verdictOf({ prediction, predicted, outcome });
  const marks = { right: text('predict.right'), wrong: `${quizTexts(lang)('wrong')} ${text('predict.own')}` };
  if (!predictedOption && !actualOption) return null;
  return (
    <div class="lab-answered answer-cards">
      <Paragraph text={prediction.text} />
      {predictedOption ? (
        <AnswerCard
          state={verdict}
          mark={verdict ? marks[verdict] : text('predict.own')}
          text={predictedOption.text}
          why={verdict === 'right' ? actualOption?.why : undefined}
        />
      ) : null}
      {actualOption && verdict !== 'right' ? (
        <AnswerCard
          state="missed"
          mark={text('predict.happened')}
          text={actualOption.text}
          why={actualOption.why}
        />
      ) : null}
    </div>
  );
}
