/** A game in which the player expands a ZFS pool by moving disks, in free play or in twelve levels. */
import type { JSX } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import { gameAdapter } from '../../../../course/models/expansion/adapter.ts';
import { type Game, positionOf, replayGame, withSetup } from '../../../../course/models/expansion/game.ts';
import { requirementsOf } from '../../../../course/models/expansion/goal.ts';
import { LEVEL_IDS } from '../../../../course/models/expansion/levels.ts';
import { MAX_DISKS } from '../../../../course/models/expansion/own-pool.ts';
import { gameOfWay, WAY_IDS } from '../../../../course/models/expansion/ways.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { BootWarning } from '../../../ui/drawings/BootWarning.tsx';
import { StatusIcon } from '../../../ui/drawings/StatusIcon.tsx';
import { Disclosure } from '../../../ui/frame/Disclosure.tsx';
import { withErrorBoundary } from '../../../ui/frame/ErrorBoundary.tsx';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { WidgetFrame } from '../../../ui/frame/WidgetFrame.tsx';
import { PoolLegend } from '../pool-drawing/PoolLegend.tsx';
import { SetupEditor } from '../pool-setup/SetupEditor.tsx';
import { usePoolHandover } from '../pool-setup/usePoolHandover.ts';
import { AddOptions } from './AddOptions.tsx';
import { Board } from './Board.tsx';
import { CommandBar } from './CommandBar.tsx';
import { factsOf } from './facts.ts';
import { feedbackOf, requirementText } from './feedback.ts';
import { GameBar } from './GameBar.tsx';
import { GoalList } from './GoalList.tsx';
import { gameViewOf, type Input, initialInput } from './game-view.ts';
import { groupsOf } from './groups.ts';
import { PoolText } from './PoolText.tsx';
import { exampleOf, gameCodec } from './settings.ts';
import { gameTexts } from './texts.ts';
import { Ways } from './Ways.tsx';
import '../../../ui/controls/fields.css';
import './pool-tool.css';

interface Props {
  readonly lang: Lang;
  readonly level?: Game['level'];
  readonly id?: string;
  /** For a slide: offers the three ways to grow the RAIDZ example instead of the levels. */
  readonly hasWays?: boolean;
}

/** Free play opens with this preview. */
const OPENING: Input = { draft: { selected: [], move: { verb: 'attach', target: 'raidz1-0', disk: 'sdd' } } };

function ExpansionGame({
  lang,
  hasWays = false,
  level: firstLevel = hasWays ? 'free' : 'protect',
  id = 'expansion-game',
}: Props): JSX.Element {
  const text = gameTexts(lang);
  const linked = useLinkedSettings(gameCodec(id, firstLevel));
  const { settings: game, change, update } = linked;
  const { notice } = usePoolHandover(lang, linked, gameAdapter);
  const position = useMemo(() => positionOf(game), [game]);
  const { accepted, goal } = position;
  const gameBox = useRef<HTMLDivElement>(null);
  const taskBox = useRef<HTMLDivElement>(null);
  const runButton = useRef<HTMLButtonElement>(null);

  // The input applies to one game position. It is discarded when a move, Undo or a link changes the game.
  const [entered, setEntered] = useState(
    firstLevel === 'free' && !hasWays ? { game, input: OPENING } : undefined,
  );
  const scene = gameViewOf(position, entered?.game === game ? entered.input : initialInput(position));
  const { draft } = scene;
  const setInput = (input: Input): void => setEntered({ game, input });
  // A phone pins Run over the message, so scroll to the end of the game, where both are in view.
  const revealMessage = (): void => {
    requestAnimationFrame(() => {
      const box = gameBox.current;
      if (box && box.getBoundingClientRect().bottom > innerHeight) box.scrollIntoView({ block: 'end' });
    });
  };
  const setInputAndReveal = (input: Input): void => {
    setInput(input);
    revealMessage();
  };
  const handleBoardInput = (input: Input): void => {
    setInput(input);
    const { move, selected } = input.draft;
    if (!move || move === draft.move || selected.length > 0) return;
    // A new vdev may need more disks. Any other move is complete.
    if (move.verb !== 'add') runButton.current?.focus({ preventScroll: true });
    revealMessage();
  };
  const setVersion = (version: Game['version']): void => {
    const next = { ...game, version };
    if (replayGame(next).accepted.length === accepted.length) setEntered({ game: next, input: { draft } });
    change(next);
  };

  const nextLevel = game.level === 'free' ? undefined : LEVEL_IDS[LEVEL_IDS.indexOf(game.level) + 1];
  const openNext = (): void => {
    update({ level: nextLevel ?? 'free', moves: [] });
    taskBox.current?.focus({ preventScroll: true });
    taskBox.current?.scrollIntoView({ block: 'nearest' });
  };
  const groups = groupsOf(lang, scene);
  const facts = factsOf(lang, scene);
  const feedback = feedbackOf(lang, scene);
  const freeTask =
    game.version === '2.4' && !exampleOf(game.setup) ? 'own' : (`free.${game.version}` as const);
  const task = text(`task.${game.level === 'free' ? freeTask : game.level}`);
  const requirements = (goal ? requirementsOf(goal, position.pool) : []).map((one) => ({
    ...one,
    isMet: one.isMet && !scene.lost,
  }));
  const briefing = [task, ...requirements.map((one) => `${requirementText(lang, one)}.`)];
  const hasResult = scene.attempt?.result.ok && draft.selected.length === 0 && !scene.failed;
  const summarySentences = [
    ...(entered?.game === game || position.last ? [] : briefing),
    feedback.title,
    feedback.body,
    ...(hasResult ? facts.map(({ label, value }) => `${label}: ${value}.`) : []),
  ];
  // A slide shows only the pool and the result of a way, until the presenter touches a disk.
  const isPlain = hasWays && entered?.game !== game && WAY_IDS.some((way) => linked.holds(gameOfWay(way)));
  return (
    <WidgetFrame
      lang={lang}
      id={id}
      title={text('title')}
      isCompact
      isDamaged={linked.isDamaged}
      notice={notice}
      link={linked.link}
      onReset={() => update({ moves: [] })}
      summary={summarySentences.join(' ')}
      details={
        <div class="game-folds">
          <BootWarning lang={lang} />
          {game.level === 'free' && (
            <Disclosure title={text('ownPool')}>
              {accepted.length > 0 && <p class="widget-note">{text('ownPoolNote')}</p>}
              <SetupEditor
                lang={lang}
                id={id}
                setup={game.setup}
                maxDisks={MAX_DISKS}
                hasPurposes
                onChange={(setup) => change(withSetup(game, setup))}
              />
            </Disclosure>
          )}
          <Disclosure title={text('asText')}>
            <PoolText lang={lang} groups={groups} history={position.history} />
          </Disclosure>
        </div>
      }
      stage={
        <div class="game" ref={gameBox} data-plain={isPlain || undefined}>
          {hasWays ? (
            <Ways lang={lang} linked={linked} />
          ) : (
            <>
              <GameBar
                lang={lang}
                id={id}
                game={game}
                position={position}
                onOpen={(start) => update({ ...start, moves: [] })}
                onVersion={setVersion}
              />
              <div class="game-task" ref={taskBox} tabIndex={-1}>
                <p>{task}</p>
                {goal && <GoalList lang={lang} requirements={requirements} />}
              </div>
            </>
          )}
          <dl class="game-facts">
            {facts.map(({ label, value, note, tone }) => (
              <div key={label}>
                <dt>{label}</dt>
                <dd>
                  {tone && <StatusIcon tone={tone} />} <b>{value}</b> <small>{note}</small>
                </dd>
              </div>
            ))}
          </dl>
          <Board lang={lang} scene={scene} groups={groups} onInput={handleBoardInput} />
          <PoolLegend lang={lang} groups={groups} />
          <div class="game-message">
            <p class="draw-panel game-feedback" data-tone={feedback.tone}>
              {feedback.tone && <StatusIcon />} <strong>{feedback.title}</strong> {feedback.body}
            </p>
            {draft.move?.verb === 'add' && (
              <AddOptions
                lang={lang}
                pool={position.pool}
                move={draft.move}
                onChange={(move) => setInputAndReveal({ draft: { selected: [], move } })}
              />
            )}
          </div>
          <CommandBar
            lang={lang}
            id={id}
            scene={scene}
            runButton={runButton}
            isLastLevel={!nextLevel}
            onInput={setInputAndReveal}
            onRun={() => {
              if (draft.move) update({ moves: [...accepted, draft.move] });
              revealMessage();
            }}
            onUndo={() => update({ moves: accepted.slice(0, -1) })}
            onNext={openNext}
          />
          <noscript>
            <p>{text('noScript')}</p>
          </noscript>
        </div>
      }
    />
  );
}

export default withErrorBoundary(ExpansionGame);
