/** The shop's disk in the snapshot figures: three blocks, each of which the reader can change once. */
import { Pencil } from 'lucide-preact';
import {
  type BlockAction,
  type BlockPool,
  NEW_POOL,
  POSITIONS,
} from '../../../course/models/storage/shared-blocks.ts';
import type { Lang } from '../../../i18n/language.ts';
import type { Point } from '../../ui/drawings/cast/geometry.ts';
import type { Handle } from '../../ui/live-figure/figure.ts';
import { snapshotTexts } from './texts.ts';

/** A block's name is also the name of the action that changes it. */
export const BLOCKS: readonly string[] = POSITIONS.slice(0, 3);
export const START: BlockPool = { ...NEW_POOL, dataset: NEW_POOL.dataset.slice(0, BLOCKS.length) };

export const isRewritten = (birth: number | undefined): boolean => birth !== undefined && birth > START.txg;

export const newName = (name: string): string => `${name}′`;

export const changeOf = (name: string): BlockAction => ['write', BLOCKS.indexOf(name)];

export function changeHandle(name: string, place: Point, lang: Lang): Handle {
  return { ...place, action: name, icon: Pencil, name: snapshotTexts(lang)('change', { name }) };
}
