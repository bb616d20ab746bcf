/** Generators of random pools, and of random clicks and drags in the expansion game's drawing. */
import * as fc from 'fast-check';
import { type Game, replayGame } from '#course/models/expand-pool/game.ts';
import { LEVEL_IDS } from '#course/models/expand-pool/levels.ts';
import { LAYOUTS, VDEV_TYPES } from '#course/models/expand-pool/move.ts';
import { diskCatalogue } from '#course/models/pool-setup/design.ts';
import { purposes } from '#course/models/pool-setup/purpose.ts';
import {
  drop,
  EMPTY_DRAFT,
  grab,
  NEW_VDEV,
  OUTSIDE,
  pick,
  suggestType,
} from '#widgets/explorables/zfs/expand-pool/draft.ts';
import { gameViewOf } from '#widgets/explorables/zfs/expand-pool/game-view.ts';
import { groupsOf } from '#widgets/explorables/zfs/expand-pool/groups.ts';

/** A random disk size. 4e12 is included because it is slightly less than the catalogue's 4 TB. */
const size = fc.constantFrom(...Object.values(diskCatalogue), 4e12, 240e9, 18e12);
const row = fc.record({ type: fc.constantFrom('mirror', ...VDEV_TYPES), extra: fc.nat(2), size });

const purpose = fc.constantFrom(...purposes.slice(1));
const support = fc.record({ purpose, count: fc.integer({ min: 1, max: 2 }), size });

const setups = fc
  .tuple(
    fc.array(row, { minLength: 1, maxLength: 3 }),
    fc.array(support, { maxLength: 3 }),
    fc.array(size, { maxLength: 6 }),
    fc.integer({ min: 1, max: 95 }),
  )
  .map(([rows, supports, free, used]) => {
    const rack = [];
    const vdevs = rows.map(({ type, extra, size: bytes }) => ({
      layout: LAYOUTS[type],
      disks: Array.from({ length: (LAYOUTS[type].parity ?? 1) + 1 + extra }, () => rack.push(bytes) - 1),
    }));
    for (const { purpose, count, size: bytes } of supports)
      vdevs.push({
        purpose,
        layout: LAYOUTS[suggestType({ vdevs: [] }, { purpose }, count)],
        disks: Array.from({ length: count }, () => rack.push(bytes) - 1),
      });
    return { rack: [...rack, ...free], vdevs, used, ashift: 12 };
  });

/** The version of the talk, which cannot widen a RAIDZ, and the current one. */
export const GAME_VERSIONS = ['2.1', '2.4'] as const;

export const games = fc.record<Game>({
  level: fc.oneof(fc.constant('free'), fc.constantFrom(...LEVEL_IDS)),
  setup: setups,
  version: fc.constantFrom(...GAME_VERSIONS),
  moves: fc.constant([]),
});

const gesture = fc.record({
  from: fc.nat(),
  to: fc.nat(),
  isDragged: fc.boolean(),
  runsAdd: fc.boolean(),
  role: fc.option(purpose, { freq: 2 }),
  options: fc.record({ type: fc.constantFrom(...VDEV_TYPES), isForced: fc.boolean() }, { requiredKeys: [] }),
});

export const gestures = fc.noBias(fc.array(gesture, { minLength: 50, maxLength: 50 }));

/** Yields each move that the gestures make, with its preview. Gestures aim at what is drawn at the time. */
export function* playGestures(game: Game, played) {
  let position = { ...replayGame(game), status: 'free' };
  let draft = EMPTY_DRAFT;
  for (const { from, to, isDragged, runsAdd, role, options } of played) {
    const { pool } = position;
    // The places for a disk are drawn only while one is held, or in a puzzle.
    const groups = groupsOf('en', gameViewOf({ ...position, goal: {} }, { draft }));
    const handles = groups.flatMap(({ name, kind, disks, bay }) => [
      ...(kind === 'vdev' && bay ? [{ kind: 'group', name }] : []),
      ...disks.map((disk) => ({ kind: 'disk', name: disk.name })),
    ]);
    const places = [...handles, ...groups.flatMap(({ name }) => [{ kind: 'bay', name }, NEW_VDEV, OUTSIDE])];
    const [source, target] = [handles[from % handles.length], places[to % places.length]];
    draft = isDragged
      ? drop(pool, grab(pool, draft, source), source, target)
      : pick(pool, pick(pool, draft, source), target);
    if (!draft.move || (draft.move.verb === 'add' && !runsAdd)) continue;
    const typeFor = (disks) =>
      role && { purpose: role, type: suggestType(pool, { purpose: role }, disks.length) };
    const move =
      draft.move.verb === 'add' ? { ...draft.move, ...options, ...typeFor(draft.move.disks) } : draft.move;
    const view = gameViewOf(position, { draft: { selected: [], move } });
    yield { ...view.attempt, view };
    draft = EMPTY_DRAFT;
    position = { ...replayGame({ ...game, moves: [...position.accepted, move] }), status: 'free' };
  }
}
