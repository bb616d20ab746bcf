/** `sync`: flushes buffered writes to disk. */
import { importedPools } from '#simulator/zfs/pool-state.ts';
import { syncPool } from '#simulator/zfs/txg.ts';
import { statFile } from '../../files.ts';
import { strerror } from '../../strerror.ts';
import { quoted, syncGnuProgram, warn } from './gnu.ts';

export const sync = syncGnuProgram(
  {
    name: 'sync',
    synopsis: '[OPTION] [FILE]...',
    summary: { de: 'gepufferte Daten auf die Disks schreiben', en: 'write cached data to disk' },
    options: ['-d/--data', '-f/--file-system'],
  },
  (process, options) => {
    let exitCode = 0;
    for (const name of options.operands) {
      const found = statFile(process, name);
      if (found.ok) continue;
      warn(process, 'sync', `error opening ${quoted(name)}: ${strerror(found.errno)}`);
      exitCode = 1;
    }
    // The simulator writes files on the local disk immediately; only ZFS datasets wait for a transaction group.
    for (const pool of importedPools(process.ctx.world, process.host)) {
      if (pool.onDisk) syncPool(process.ctx, pool);
    }
    return exitCode;
  },
);
