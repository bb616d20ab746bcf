/** The game "Try to close the shop". The reader breaks parts and switches safeguards, and the simulator answers. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { type Game, MOVES_MAX, NEW_GAME, partsIn } from '#course/models/shop-game/game.ts';
import { REASONS, ROUND_S, type Round } from '#course/models/shop-game/rounds.ts';
import { announced } from '../../ui/announce/announced.ts';
import { writeAnchor } from '../../ui/frame/address.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { useLinkedSettings } from '../../ui/frame/useLinkedSettings.ts';
import { Controls } from '../../ui/live-figure/Controls.tsx';
import { LAYOUTS, useShownLayout } from '../../ui/live-figure/LiveFigure.tsx';
import { Stage } from '../../ui/live-figure/Stage.tsx';
import { usePlayback } from '../../ui/live-figure/usePlayback.ts';
import { type Layout, type Moment, timeOf, useLang, withErrorBoundary } from '../authoring.ts';
import { gameFrame, moveText } from './frame.tsx';
import { HEIGHTS } from './layout.ts';
import { GAME_ANCHOR, GAME_CODEC, type LinkedGame } from './link.ts';
import { Counters, Header } from './Panels.tsx';
import './shop-game.css';
import { gameTexts } from './texts.ts';
import { useChallenge } from './useChallenge.ts';
import { useRounds } from './useRounds.ts';

interface Props {
  readonly start: Round;
  /** The title of each page that a reason leads to, by its slug. */
  readonly titles: Readonly<Record<string, string>>;
}

const NO_STILLS: readonly Moment[] = [];

function ShopGame({ start, titles }: Props) {
  const lang = useLang();
  const text = gameTexts(lang);
  const root = useRef<HTMLDivElement>(null);
  const stages = useRef<HTMLDivElement>(null);
  const shown = useShownLayout(stages);
  const linked = useLinkedSettings(GAME_CODEC);
  const game = linked.settings;
  const { played, status } = useRounds(game, start);
  const { round } = played;
  const frameIn = (layout: Layout, moment: Moment) =>
    gameFrame({ lang, layout, game, round, time: moment.time, startedAt: timeOf(moment, 'round') });
  const playback = usePlayback((moment) => frameIn(shown ?? 'wide', moment), NO_STILLS, root);
  const [started, setStarted] = useState(played);
  useLayoutEffect(() => {
    if (played.game.moves.length > 0) playback.act('round');
    else playback.restart();
    setStarted(played);
  }, [played]);
  const { snapshot, share, result, detail } = frameIn(shown ?? 'wide', playback.moment);
  const isOver = status === 'ready' && started === played && share === 1;

  const asked = useChallenge(game.challenge, status === 'ready' ? round.won : [], isOver);
  const [replayed, setReplayed] = useState<Game>();
  const change = (changed: LinkedGame): void => {
    const next = { challenge: asked.challenge, ...changed };
    if (next.without !== game.without && next.moves.length > 0) setReplayed(next);
    writeAnchor(GAME_ANCHOR);
    linked.change(next);
  };
  const isFull = game.moves.length >= MOVES_MAX;
  const act = (action: string): void => {
    const move = partsIn(game).find((id) => id === action);
    if (move && !isFull) change({ ...game, moves: [...game.moves, move] });
  };
  const lesson = REASONS[round.reason];
  const notices = [
    replayed === game && text('replayed'),
    linked.isDamaged && text('damagedLink'),
    isFull && text('full', { count: MOVES_MAX }),
  ];
  return (
    <div class="live-player shop-game" ref={root}>
      <Header game={game} {...asked} onChange={change} />
      <div class="live-stages" ref={stages}>
        {LAYOUTS.map((layout) => (
          <Stage
            key={layout}
            layout={layout}
            height={HEIGHTS[layout]}
            description={text('description')}
            frame={layout === (shown ?? layout) ? frameIn(layout, playback.moment) : undefined}
            playback={{ act }}
          />
        ))}
      </div>
      <Counters
        minutes={Math.floor(((played.game.moves.length - 1 + share) * ROUND_S) / 60)}
        turnedAway={snapshot.turnedAway}
        missing={snapshot.missing.length}
        lost={snapshot.lost.length}
      />
      <div class="live-result" role="status" {...announced}>
        <p>
          <b>{{ ready: result, waiting: moveText(game, lang), failed: text('failed') }[status]}</b>{' '}
          {isOver && (
            <>
              {detail} <a href={pagePath(lang, lesson)}>{text('lesson', { title: titles[lesson] ?? '' })}</a>
            </>
          )}
        </p>
        {notices.map((notice) => notice && <p key={notice}>{notice}</p>)}
      </div>
      <Controls playback={{ ...playback, steps: [], restart: () => change(NEW_GAME) }} />
    </div>
  );
}

export default withErrorBoundary(ShopGame);
