/** Presets and link formats of the two bit flip explorables. */
import {
  CHECKSUM_PLACES,
  type ChecksumTree,
  DAMAGES,
  DATA_BLOCKS,
  type DataBlock,
  disksOf,
  POOL_LAYOUTS,
  TREE_BLOCKS,
  type TreeAction,
} from '#course/models/storage/checksum-tree.ts';
import { type MirrorAction, type Mirrors, WRITTEN } from '#course/models/storage/mirrors.ts';
import { actionCodec, indices } from '../../../authoring.ts';

/** The default bit flip: sets bit 4 on the first disk, which turns the stored digit 1 into a 9. */
export const FLIP = ['set', 0, 4, 1] as const;

export const MIRROR_PRESETS = {
  flipped: [FLIP, ['read']],
  unnoticed: [['set', 1, 4, 1], ['read']],
  repair: [FLIP, ['scrub']],
  both: [FLIP, ['set', 1, 13, 1], ['read']],
} as const satisfies Record<string, readonly MirrorAction[]>;

export const mirrorCodec = {
  ...actionCodec<MirrorAction>('bit-flip-mirror', MIRROR_PRESETS.flipped, [
    ['read'],
    ['scrub'],
    ...indices(8 * WRITTEN.length).flatMap((bit) =>
      [0, 1].flatMap((disk) => [0, 1].map((value) => ['set', disk, bit, value] as const)),
    ),
  ]),
  opening: [],
};

/** Returns the answer to the mirror widget's prediction question. Undefined until RAID-1 has read a damaged copy. */
export const mirrorOutcome = ({ result }: Mirrors) =>
  result?.kind === 'read' && result.raid !== WRITTEN ? 'wrong' : undefined;

const DAMAGE_AND_READ = [
  ['damage', 'B', 0],
  ['read', 'B'],
] as const;

export const TREE_PRESETS = {
  heal: DAMAGE_AND_READ,
  beside: [['place', 'beside'], ['kind', 'lost'], ...DAMAGE_AND_READ],
  single: [['layout', 'single'], ...DAMAGE_AND_READ],
  metadata: [
    ['layout', 'single'],
    ['damage', 'P2', 0],
    ['read', 'C'],
  ],
} as const satisfies Record<string, readonly TreeAction[]>;

export const treeCodec = {
  ...actionCodec<TreeAction>('bit-flip-tree', TREE_PRESETS.heal, [
    ['scrub'],
    ...POOL_LAYOUTS.map((layout) => ['layout', layout] as const),
    ...CHECKSUM_PLACES.map((place) => ['place', place] as const),
    ...DAMAGES.map((damage) => ['kind', damage] as const),
    ...DATA_BLOCKS.map((block) => ['read', block] as const),
    ...TREE_BLOCKS.flatMap((block) =>
      disksOf('mirror', block).map((_, copy) => ['damage', block, copy] as const),
    ),
  ]),
  opening: [['kind', 'lost']] as const,
};

/** The data block that the reader last damaged or read. Only the path to it shows checksums. */
export const blockInFocus = (actions: readonly TreeAction[]): DataBlock =>
  actions.flatMap(([, target]) => DATA_BLOCKS.filter((block) => block === target)).at(-1) ?? 'B';

/**
 * Whether the pool matches the tree widget's prediction question: a mirror with each checksum in the parent block, as
 * in ZFS.
 */
export const isQuestionPool = ({ layout, place }: ChecksumTree) => layout === 'mirror' && place === 'parent';

/**
 * Returns the answer to the tree widget's prediction question: the result of reading block B. Undefined until ZFS has
 * read the damaged copy.
 */
export const treeOutcome = (tree: ChecksumTree) =>
  isQuestionPool(tree) && tree.blocks.get('B')?.[0]?.status === 'repaired'
    ? tree.outcomes.get('B')
    : undefined;
