/** The views of `MigrationFigure`. All sizes and times come from the pre-copy model. */
import { planMigration } from '../../../../course/models/cluster/migration-plan.ts';
import { preCopy } from '../../../../course/models/cluster/precopy.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { type FigureState, SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps, Views } from '../view.ts';
import { amountText, FAST_GIGABITS, shopOver, sizeText, timeText } from './example.ts';
import { MemoryPicture } from './MemoryPicture.tsx';
import { migrationFigureTexts } from './texts.ts';

const SLOW_GIGABITS = 1;
const SHOP = shopOver(FAST_GIGABITS);
const RUN = preCopy(SHOP);

function Copy({ lang }: ViewProps) {
  const text = migrationFigureTexts(lang);
  const [first, second] = RUN.rounds;
  if (!first || !second) throw new Error('The example migration needs at least two rounds.');
  const states = [
    {
      label: text('start.label'),
      picture: <MemoryPicture lang={lang} phase="copy" copies={0} leftGiB={first.sentGiB} />,
      caption: text('start.caption', { size: sizeText(first.sentGiB, lang) }),
    },
    {
      label: text('copied.label'),
      picture: <MemoryPicture lang={lang} phase="copy" copies={1} leftGiB={second.sentGiB} />,
      result: text('copied.result', { size: sizeText(second.sentGiB, lang) }),
      caption: text('copied.caption', { time: timeText(first.lengthS, lang) }),
    },
  ];
  return <SmallFigure id="migration-copy" title={text('copy.title')} states={states} />;
}

function Rounds({ lang }: ViewProps) {
  const text = migrationFigureTexts(lang);
  const { rounds, restGiB, pauseS, copyS } = RUN;
  const roundStates = rounds.map(({ sentGiB, lengthS }, copies) => ({
    label: text('round', { round: copies + 1 }),
    picture: <MemoryPicture lang={lang} phase="copy" copies={copies} leftGiB={sentGiB} />,
    result: text('round.result', { size: sizeText(sentGiB, lang) }),
    caption: text('round.caption', { round: copies + 1, previous: copies, time: timeText(lengthS, lang) }),
  }));
  const states = [
    ...roundStates.slice(1),
    {
      label: text('pause'),
      picture: <MemoryPicture lang={lang} phase="pause" copies={rounds.length} leftGiB={restGiB} />,
      result: text('pause.result', { time: timeText(pauseS, lang) }),
      caption: text('pause.caption', { size: sizeText(restGiB, lang) }),
    },
    {
      label: text('done.label'),
      picture: <MemoryPicture lang={lang} phase="done" copies={rounds.length} leftGiB={0} />,
      result: text('done.result'),
      caption: text('done.caption', { time: timeText(copyS + pauseS, lang) }),
    },
  ];
  return <SmallFigure id="migration-rounds" title={text('rounds.title')} states={states} />;
}

function networkState(gigabits: number, lang: Lang): FigureState {
  const text = migrationFigureTexts(lang);
  const spec = shopOver(gigabits);
  const { rounds, restGiB, copyS, pauseS } = planMigration(spec, false);
  const outcome = pauseS === undefined ? 'endless' : 'converges';
  const bars = [
    ...rounds.map(({ sentGiB }, at) => ({
      name: text('round', { round: at + 1 }),
      sentGiB,
      tone: 'degraded',
    })),
    ...(pauseS === undefined ? [] : [{ name: text('pause'), sentGiB: restGiB, tone: 'blocked' }]),
  ].slice(0, RUN.rounds.length + 1);
  return {
    label: amountText(gigabits, 'Gbit/s', lang),
    picture: (
      <div class="round-chart">
        <p>{text('network.heading')}</p>
        <div class="round-bars">
          {bars.map(({ name, sentGiB, tone }) => (
            <div key={name} data-tone={tone} style={{ '--share': sentGiB / spec.ramGiB }}>
              <span>{name}</span> <i /> <b>{sizeText(sentGiB, lang)}</b>
            </div>
          ))}
        </div>
      </div>
    ),
    result: text(`${outcome}.result`, { time: timeText(copyS + (pauseS ?? 0), lang) }),
    caption: text(`${outcome}.caption`, {
      bandwidth: amountText(spec.bandwidthGiBPerS, 'GiB/s', lang),
      dirty: amountText(spec.dirtyGiBPerS, 'GiB/s', lang),
    }),
  };
}

function Network({ lang }: ViewProps) {
  const states = [FAST_GIGABITS, SLOW_GIGABITS].map((gigabits) => networkState(gigabits, lang));
  return (
    <SmallFigure id="migration-network" title={migrationFigureTexts(lang)('network.title')} states={states} />
  );
}

export const VIEWS: Views = { copy: Copy, rounds: Rounds, network: Network };
