/**
 * The picture of the pool. Picking or dragging a disk plans a move (a `zpool` command). During a failure test, it fails
 * or repairs the disk instead.
 */
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { contentsOf } from '#course/models/expand-pool/contents.ts';
import { POOL } from '#course/models/expand-pool/levels.ts';
import { formatMove } from '#course/models/expand-pool/move.ts';
import { obstructionOf } from '#course/models/expand-pool/options.ts';
import { SLOT_NAMES } from '#course/models/expand-pool/own-pool.ts';
import { allDisks } from '#course/models/expand-pool/pool.ts';
import { lostBlocks, rowsOf } from '#course/models/pool-setup/blocks.ts';
import { PoolDrawing } from '../pool-drawing/PoolDrawing.tsx';
import type { DrawnGroup, Part } from '../pool-drawing/parts.ts';
import { type Draft, drop, EMPTY_DRAFT, grab, moveTo, pick, vdevAt } from './draft.ts';
import { groupsOf } from './groups.ts';
import { animateSectors } from './motion.ts';
import { toolTexts } from './texts.ts';
import type { Tool } from './tool.ts';

/** With more disks than this, the picture wraps and draws them smaller. */
const ROW_WIDTH = 9;

/** A name from `/dev/disk/by-id` is too long for a disk, which shows the end of its serial number instead. */
const shortName = (name: string): string =>
  name.length > 7 ? `…${name.replace(/-part\d+$/, '').slice(-5)}` : name;

export function Board({ tool }: { readonly tool: Tool }): JSX.Element {
  const { lang, linked, view, setInput } = tool;
  const { position, draft, failed, before, attempts } = view;
  const { pool } = position;
  const root = useRef<HTMLDivElement>(null);
  const [isDragged, setDragged] = useState(false);

  useLayoutEffect(() => {
    const animations = before && root.current ? animateSectors(root.current, before) : [];
    return () => {
      for (const animation of animations) animation.cancel();
    };
  }, [before && attempts.map(({ move }) => formatMove(move)).join()]);

  const plan = (next: Draft): void => {
    setInput({ draft: next });
    // A new vdev may need more disks. Any other move is complete, so its button is next.
    if (next.move && next.move !== draft.move && next.move.verb !== 'add')
      requestAnimationFrame(() =>
        root.current?.closest('.widget')?.querySelector<HTMLElement>('[data-run]')?.focus(),
      );
  };
  const onPick = (part: Part): void => {
    const { kind, name } = part;
    setDragged(false);
    if (failed && kind === 'disk' && vdevAt(view.pool, part))
      setInput({
        draft,
        failed: failed.includes(name) ? failed.filter((one) => one !== name) : [...failed, name],
      });
    else if (canMove) plan(pick(pool, draft, part));
  };
  // Dropping a pool disk among the free disks removes it from the pool, so do not label those disks as replacements.
  const actionAt = (part: Part): string | undefined =>
    isDragged && part.kind === 'disk' && !vdevAt(pool, part) ? undefined : moveTo(pool, draft, part)?.verb;
  const drag = {
    onStart: (part: Part) => {
      setDragged(true);
      setInput({ draft: grab(pool, draft, part) });
    },
    onDrop: (part: Part, target: Part | undefined) => plan(drop(pool, grab(pool, draft, part), part, target)),
  };

  const canMove = !view.change && linked.settings.question !== 'plan' && !obstructionOf(linked.settings);
  // Without its metadata, no block of the pool can be found.
  const unreadable =
    view.lost?.purpose === 'special' ? allDisks(view.pool).map(({ name }) => name) : (failed ?? []);
  const isNotOwned = ({ disks: [first] }: DrawnGroup): boolean =>
    !position.goal && SLOT_NAMES.indexOf(first?.name ?? '') >= linked.settings.setup.rack.length;
  const groups = groupsOf(lang, view)
    .filter(({ kind }) => canMove || kind === 'vdev' || view.change)
    .map((group) => ({
      ...group,
      title:
        group.kind === 'free' && isNotOwned(group) ? toolTexts(lang)('newDisk') : tool.named(group.title),
      disks: group.disks.map((disk) => ({ ...disk, label: shortName(tool.named(disk.name)) })),
    }));
  const disks = groups.flatMap((group) => group.disks);
  const tallest = Math.max(...disks.map(({ sizeBytes }) => rowsOf(sizeBytes, pool.scale)));
  return (
    <div
      class="pool-board"
      ref={root}
      data-crowded={disks.length > ROW_WIDTH || undefined}
      data-rows={tallest > 8 ? 'very-many' : tallest > 4 ? 'many' : undefined}
      style={{
        '--disks': String(disks.length),
        '--groups': String(groups.length),
        '--bays': String(groups.filter(({ bay }) => bay).length),
        '--tallest': String(tallest),
      }}
      onKeyDownCapture={({ key }) => key === 'Escape' && setInput({ draft: EMPTY_DRAFT })}
    >
      <PoolDrawing
        label={tool.named(toolTexts(lang)('pool', { name: POOL }))}
        groups={groups}
        scale={pool.scale}
        lostBlocks={failed ? lostBlocks(contentsOf(view.pool).flat(), unreadable) : []}
        selected={draft.selected}
        actionAt={actionAt}
        {...((canMove || failed) && { onPick })}
        {...(canMove && { drag })}
      />
    </div>
  );
}
