/** Provides the ZFS ARC tools under both names, because OpenZFS 2.4 renamed them (e.g. `arcstat` to `zarcstat`). */
import type { World } from '#simulator/cluster.ts';
import { isAtLeast } from '#simulator/zfs/features.ts';
import type { Program } from '../../types.ts';

function hasNewNames({ zfs }: World, host: string): boolean {
  const version = zfs[host]?.version;
  return version !== undefined && isAtLeast(version, '2.4');
}

/**
 * Creates one program for the old name and one for the new name. The old name still works on OpenZFS 2.4, with a
 * note, because stored runs and exercises use it on the newest release.
 */
export function createRenamedPrograms(
  oldName: string,
  newName: string,
  create: (name: string) => Program,
): Program[] {
  const packageName = 'zfsutils-linux';
  const old = create(oldName);
  const note = {
    de: `Quorate: Seit OpenZFS 2.4 heißt dieses Programm „${newName}“. Verwenden Sie auf einem echten Node diesen Namen.\n`,
    en: `Quorate: OpenZFS 2.4 renamed this program to "${newName}". Use that name on a real node.\n`,
  };
  const run: Program['run'] = (process) => {
    // A resumed `arcstat` has printed the note already.
    if (hasNewNames(process.ctx.world, process.host) && !process.savedState('arcstat'))
      process.err(note[process.session.readerLang]);
    return old.run(process);
  };
  return [
    { ...old, run, availability: { packageName } },
    { ...create(newName), availability: { packageName, isPresent: hasNewNames } },
  ];
}
