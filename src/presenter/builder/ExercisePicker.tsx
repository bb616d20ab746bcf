/** Lists labs, drills and custom exercises to add as exercise slides. */
import { useMemo } from 'preact/hooks';
import { caseNumberOf } from '#course/drill/case-number.ts';
import type { TicketSummary } from '#course/drill/tickets.ts';
import { INCIDENT_MINUTES } from '#course/exam/blueprint.ts';
import { ownExercises } from '#widgets/ui/files/document-store.ts';
import { pagePath } from '#widgets/ui/frame/page-path.ts';
import { useModule } from '#widgets/ui/frame/useModule.ts';
import { type ExerciseTarget, LIMITS } from '../custom/deck.ts';
import type { ExerciseOffer, Props } from './context.ts';
import { newSlideId } from './edit.ts';

const loadReader = () => import('./own-exercise.ts');

interface Offer extends ExerciseOffer {
  readonly target: () => ExerciseTarget;
}

function drawCase(ticket: TicketSummary): number {
  const draw = (count: number) => Math.floor(Math.random() * count);
  return caseNumberOf([ticket], ticket.drills[draw(ticket.drills.length)] ?? '', draw(1e6));
}

function Offers({
  editing,
  heading,
  offers,
}: Props & { readonly heading: string; readonly offers: readonly Offer[] }) {
  const { text, deck, insert, select } = editing;
  const add = ({ title, task, minutes, target }: Offer) => {
    const slide = {
      kind: 'exercise',
      id: newSlideId(deck),
      title: title.slice(0, LIMITS.title),
      body: task.slice(0, LIMITS.body),
      notes: '',
      seconds: Math.min(LIMITS.seconds, minutes * 60),
      exercise: target(),
    } as const;
    if (insert(slide)) select(slide.id);
  };
  return (
    <>
      <h2 class="builder-heading">{heading}</h2>
      {offers.length === 0 ? null : (
        <ul class="builder-exercises">
          {offers.map((offer, index) => (
            <li key={index}>
              <button type="button" class="button" onClick={() => add(offer)}>
                {offer.title} <small>{text('exercise.minutes', { minutes: offer.minutes })}</small>
              </button>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

export function ExercisePicker({ editing }: Props) {
  const { lang, text, labs, tickets } = editing;
  const files = useMemo(() => ownExercises.ids().flatMap((id) => ownExercises.read(id) ?? []), []);
  const reader = useModule(loadReader, files.length > 0);
  const own = useMemo(
    () =>
      files.flatMap((file): Offer[] => {
        const offer = reader?.readExerciseOffer(file, lang);
        return offer ? [{ ...offer, target: () => ({ kind: 'own', file }) }] : [];
      }),
    [reader],
  );
  return (
    <div class="builder-form">
      <p>{text('exercise.hint')}</p>
      <Offers editing={editing} heading={text('exercise.own')} offers={own} />
      {reader && own.length < files.length ? (
        <p class="builder-notice">{text('exercise.unreadable', { count: files.length - own.length })}</p>
      ) : null}
      <p>
        <a href={pagePath(lang, 'trainer/exercise')}>{text('exercise.make')}</a>
      </p>
      <Offers
        editing={editing}
        heading={text('exercise.drills')}
        offers={tickets.map((ticket) => ({
          title: ticket.title,
          task: ticket.teaser,
          minutes: INCIDENT_MINUTES,
          target: () => ({ kind: 'drill', case: drawCase(ticket) }),
        }))}
      />
      <Offers
        editing={editing}
        heading={text('exercise.labs')}
        offers={labs.map(({ page, ...lab }) => ({ ...lab, target: () => ({ kind: 'lab', page }) }))}
      />
    </div>
  );
}
