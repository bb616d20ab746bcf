/** Names the versions of a block: B is the original, and B′ replaces it. */
import { type Births, NEW_POOL, POSITIONS } from '../../../../course/models/storage/shared-blocks.ts';

export const isRewritten = (birth: number): boolean => birth > NEW_POOL.txg;

export const versionName = (at: number, birth: number): string =>
  `${POSITIONS[at]}${isRewritten(birth) ? '′' : ''}`;

export const blockNames = (births: Births): string[] =>
  births.flatMap((birth, at) => (birth ? versionName(at, birth) : []));
