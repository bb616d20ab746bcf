/** The bet on a power cut. It is saved in the learner record, so that later simulations can show it too. */
import { type Architecture, architectures } from '../../../course/worlds/architectures.ts';
import type { Lang } from '../../../i18n/texts.ts';
import { guarded } from '../../ui/frame/ErrorBoundary.tsx';
import { WidgetFrame } from '../../ui/frame/WidgetFrame.tsx';
import { type Answers, guessKinds, type Slip as SlipState } from './model.ts';
import { Placed } from './Placed.tsx';
import { Slip } from './Slip.tsx';
import { wagerTexts } from './texts.ts';
import { type Happening, useWager } from './useWager.ts';
import './wager.css';

interface WagerProps {
  readonly lang: Lang;
  readonly id?: string;
  /** The simulated results, shown once the bet is placed. If they are given, the bet covers only the dual node. */
  readonly answers?: Answers | undefined;
}

function Wager({ lang, id = 'wager', answers }: WagerProps) {
  const text = wagerTexts(lang);
  const { slip, places, placed, isOpen, happening, fill, submit, reopen, forget } = useWager(
    answers ? ['dual-node'] : architectures,
  );
  return (
    <WidgetFrame
      lang={lang}
      id={id}
      title={text('title')}
      question={text('question')}
      stage={
        <>
          {placed && !isOpen ? (
            <Placed lang={lang} wager={placed} answers={answers} change={reopen} />
          ) : (
            <Slip
              lang={lang}
              id={id}
              places={places}
              slip={slip}
              marksMissing={happening === 'incomplete'}
              change={fill}
              submit={submit}
            />
          )}
          <noscript>
            <p>{text('noScript')}</p>
          </noscript>
        </>
      }
      happened={sentence(lang, happening, slip, places)}
      onReset={forget}
    />
  );
}

function sentence(
  lang: Lang,
  happening: Happening,
  slip: SlipState,
  places: readonly Architecture[],
): string {
  const text = wagerTexts(lang);
  if (happening !== 'incomplete') return text(`happened.${happening}`);
  const missing = places.flatMap((place) => guessKinds.filter((kind) => !slip[place][kind])).length;
  return missing === 1 ? text('incompleteOne') : text('incomplete', { count: missing });
}

export default guarded(Wager);
