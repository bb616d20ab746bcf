/** Finds the data of a file by its content, wherever it has been moved or copied. */
import type { StartingData } from '#shell/types.ts';
import { byteLength, piecesOf, sliceContent } from '#simulator/os/files/content.ts';
import { type StoredFile, storedFiles } from '../../start/stored-files.ts';
import type { World } from '../exercise.ts';

type PoolFile = StartingData['files'][number];

const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Whether `content` holds all of `data`, as it does after something was appended. */
export const holdsData = (content: string, data: string): boolean =>
  content.includes(data) || sliceContent(content, 0, byteLength(data)) === data;

/** Whether no file has this content by chance, as it may have zeros or a short text. */
export const isUnique = (content: string): boolean =>
  piecesOf(content).some(({ kind }) => kind === 'random' || kind === 'record');

/**
 * Returns those of the `stored` files that hold the data of `file`. Another of the `originals` that merely had the
 * same zeros or text is no copy of it.
 */
export function copiesOf(
  file: PoolFile,
  originals: readonly PoolFile[],
  stored: readonly StoredFile[],
): StoredFile[] {
  const data = file.content;
  if (isUnique(data)) return stored.filter(({ content }) => holdsData(content, data));
  return stored.filter(({ path, identity, content }) =>
    identity === file.identity || baseName(path) === baseName(file.path)
      ? holdsData(content, data)
      : data !== '' && content === data && !originals.some((other) => other.identity === identity),
  );
}

/** Whether a file that was at this place when the learner took over has no readable copy left. */
export function isFileLost(world: World, node: string, path: string): boolean {
  const originals = world.startingData?.files ?? [];
  const file = originals.find((one) => one.node === node && one.path === path);
  return (
    file !== undefined && !copiesOf(file, originals, storedFiles(world)).some(({ isReadable }) => isReadable)
  );
}
