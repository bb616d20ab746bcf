/** Renders the top of the practice page: a picture, the button that starts a round, and a summary of that round. */
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { lessonsOf } from '#course/practice/candidates.ts';
import type { Plan } from '#course/practice/plan.ts';
import { type PracticeRound, progressOf } from '#course/practice/practice-round.ts';
import { hasPractisedToday } from '#course/practice/today.ts';
import type { Lang } from '#i18n/language.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Cable } from '../../ui/drawings/cast/Cable.tsx';
import { Label } from '../../ui/drawings/cast/Label.tsx';
import { Picture } from '../../ui/drawings/cast/Picture.tsx';
import { Server } from '../../ui/drawings/cast/Server.tsx';
import { Shop } from '../../ui/drawings/cast/Shop.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { loadRound } from './load.ts';
import { practiceTexts } from './texts.ts';

interface Props {
  /** The round that the button would start. Undefined until the saved progress is read, and during a begun round. */
  readonly plan: Plan | undefined;
  readonly begun: PracticeRound | undefined;
  /** Set when the learner comes back from a question, whose buttons are gone. */
  readonly takesFocus: boolean;
  readonly onStart: () => void;
}

const isDoneToday = ({ request }: Plan): boolean => hasPractisedToday(request.record, request.nowMs);

function contentsOf(plan: Plan, lang: Lang): string {
  const text = practiceTexts(lang);
  if (isDoneToday(plan)) return text('holds.done');
  const source = text(lessonsOf(plan.request).length > 0 ? 'holds.read' : 'holds.tour', {
    count: plan.items.length,
  });
  const missed = plan.items.filter(({ isMissed }) => isMissed).length;
  return missed > 0 ? `${source} ${text.plural('holds.missed', missed)}` : source;
}

const SERVER = { y: 4, width: 104, height: 108 };
const CABLE = [
  { x: 108, y: 72 },
  { x: 152, y: 72 },
] as const;

export function Home({ plan, begun, takesFocus, onStart }: Props): JSX.Element {
  const lang = useLang();
  const text = practiceTexts(lang);
  const progress = begun && progressOf(begun);
  const button = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => {
    if (!takesFocus) return;
    scrollTo(0, 0);
    button.current?.focus({ preventScroll: true });
  }, []);
  // Preloads the first question. A failed download is reported only once the button is pressed.
  useEffect(() => {
    if (plan) loadRound(lang, plan).catch(() => undefined);
  }, [plan?.request.seed]);
  return (
    <div class="practice-start">
      <div class="practice-box">
        <Picture width={260} height={118}>
          <Cable route={CABLE} plugs="none" />
          <Server {...SERVER} x={4} name="PMX1">
            <Shop x={52} y={40} scale={0.85} open={1} />
          </Server>
          <Server {...SERVER} x={152} name="PMX2">
            <Label x={52} y={83} size={38} colour="muted" isBold>
              ?
            </Label>
          </Server>
        </Picture>
      </div>
      <Button isPrimary buttonRef={button} aria-describedby="practice-holds" onClick={onStart}>
        {text(begun ? 'continue' : plan && isDoneToday(plan) ? 'more' : 'start')}
      </Button>
      <p id="practice-holds">
        {progress ? text.plural('holds.left', progress.count - progress.at) : plan && contentsOf(plan, lang)}
      </p>
    </div>
  );
}
