/**
 * The expansion game's pool drawing. Picking a disk starts planning a move (a `zpool` command). During a failure
 * test, it fails or repairs the disk instead.
 */
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { contentsOf, poolScale } from '../../../../course/models/expansion/contents.ts';
import { POOL } from '../../../../course/models/expansion/levels.ts';
import { formatMove } from '../../../../course/models/expansion/move.ts';
import { allDisks } from '../../../../course/models/expansion/pool.ts';
import { lostBlocks, rowsOf } from '../../../../course/models/pool-design/blocks.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { PoolDrawing } from '../pool-drawing/PoolDrawing.tsx';
import type { DrawnGroup, Part } from '../pool-drawing/parts.ts';
import { drop, EMPTY_DRAFT, grab, moveTo, pick, vdevAt } from './draft.ts';
import type { GameView, Input } from './game-view.ts';
import { animateSectors } from './motion.ts';
import { gameTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly scene: GameView;
  readonly groups: readonly DrawnGroup[];
  readonly onInput: (input: Input) => void;
}

/**
 * The number of pool disks that fit in one row with the free disks. Each vdev's empty slot and padding count as one
 * and a half disks.
 */
const ROW_WIDTH = 12;

export function Board({ lang, scene, groups, onInput }: Props): JSX.Element {
  const { position, draft, failed, attempt, isPreview } = scene;
  const { pool } = position;
  const root = useRef<HTMLDivElement>(null);
  const [isDragged, setDragged] = useState(false);

  // Animate the data in a preview and when a move runs, but not after Undo.
  const moves = position.accepted.map(formatMove).join();
  const lastMoves = useRef(moves);
  useLayoutEffect(() => {
    const isNew = isPreview || !lastMoves.current.startsWith(moves);
    lastMoves.current = moves;
    const animations = isNew && attempt && root.current ? animateSectors(root.current, attempt.before) : [];
    return () => {
      for (const animation of animations) animation.cancel();
    };
  }, [moves, isPreview && draft.move && formatMove(draft.move)]);

  const onPick = (part: Part): void => {
    const { kind, name } = part;
    setDragged(false);
    if (!failed || kind !== 'disk' || !vdevAt(scene.pool, part)) onInput({ draft: pick(pool, draft, part) });
    else
      onInput({
        draft,
        failed: failed.includes(name) ? failed.filter((one) => one !== name) : [...failed, name],
      });
  };
  // Dropping a pool disk among the free disks removes it from the pool, so do not label those disks as replacements.
  const actionAt = (part: Part): string | undefined =>
    isDragged && part.kind === 'disk' && !vdevAt(pool, part) ? undefined : moveTo(pool, draft, part)?.verb;
  // Without its metadata, no block of the pool can be found.
  const unreadable =
    scene.lost?.purpose === 'special' ? allDisks(pool).map(({ name }) => name) : (failed ?? []);
  const scale = poolScale(pool);
  const members = groups.flatMap(({ kind, disks }) => (kind === 'free' ? [] : disks));
  const vdevs = groups.filter(({ kind }) => kind === 'vdev').length;
  const tallest = Math.max(...members.map(({ sizeBytes }) => rowsOf(sizeBytes, scale)));
  return (
    <div
      class="game-board"
      ref={root}
      data-crowded={members.length + 1.5 * vdevs > ROW_WIDTH || undefined}
      style={{
        '--disks': String(members.length),
        '--tallest': String(tallest),
        '--vdevs': String(vdevs),
      }}
      onKeyDownCapture={({ key }) => key === 'Escape' && onInput({ draft: EMPTY_DRAFT })}
    >
      <PoolDrawing
        lang={lang}
        label={gameTexts(lang)('pool', { name: POOL })}
        groups={groups}
        scale={scale}
        lostBlocks={failed ? lostBlocks(contentsOf(scene.pool).flat(), unreadable) : []}
        selected={draft.selected}
        actionAt={actionAt}
        onPick={onPick}
        drag={{
          onStart: (part) => {
            setDragged(true);
            onInput({ draft: grab(pool, draft, part) });
          },
          onDrop: (part, target) => onInput({ draft: drop(pool, grab(pool, draft, part), part, target) }),
        }}
      />
    </div>
  );
}
