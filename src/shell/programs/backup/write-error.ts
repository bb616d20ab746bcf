/** Detects that a backup's archive does not fit, and reports it as QEMU, `tar` and the compressors do. */
import { recordContent } from '#simulator/os/files/content.ts';
import { isOn } from '#simulator/settings/values.ts';
import { fileSystemAt, spaceAt, storeFile } from '#simulator/storage/directory/files.ts';
import { strerror } from '../../strerror.ts';
import type { BackupJob } from './job.ts';

/** The program that writes the file, by the archive's extension. `%s` is the reason. */
const WRITERS: Readonly<Record<string, readonly [pipe: string, message: string, exitCode: number]>> = {
  zst: [" | zstd '--threads=1'", 'zstd: error 70 : Write error : cannot write block : %s', 70],
  gz: [' | gzip --rsyncable', 'gzip: stdout: %s', 1],
  lzo: [' | lzop', 'lzop: %s: <stdout>', 1],
  tar: ['', 'tar: -: Cannot write: %s', 2],
};

/** Logs a failed write to the archive, and returns the error that ends the guest's backup. */
export function reportWriteError(
  { worker, kind, text, archive, logLine }: BackupJob,
  reason: string,
): string {
  const [pipe, message = '', exitCode] = WRITERS[archive.split('.').at(-1) ?? ''] ?? [];
  const line = message.replace('%s', reason);
  if (kind.type === 'lxc') {
    logLine(line);
    const wrapper = isOn(text.config.unprivileged)
      ? 'lxc-usernsexec -m u:0:100000:65536 -m g:0:100000:65536 -- '
      : '';
    // The real message lists some twenty more arguments of tar.
    const command = `${pipe && 'set -o pipefail && '}${wrapper}tar cpf - --totals --one-file-system ./${pipe}`;
    return `command '${command} >${archive.replace(/\w+$/, 'dat')}' failed: exit code ${exitCode}`;
  }
  if (pipe) worker.err(`${line}\n`);
  const error = `vma_queue_write: write error - ${pipe ? 'Broken pipe' : reason}`;
  logLine(error, 'ERROR');
  logLine('aborting backup job');
  return error;
}

/** Reports and returns the error if the archive cannot grow to this size. */
export function checkArchiveSpace(job: BackupJob, bytes: number): string | undefined {
  const { worker, archive } = job;
  const { ctx, host } = worker;
  if (bytes <= spaceAt(ctx.world, host, archive).availableBytes) return undefined;
  // Only a write tells whether space is about to be freed, and whether a quota is the limit.
  const stored = storeFile(ctx, host, archive, recordContent('{}', Math.ceil(bytes)));
  if (!stored.ok) return reportWriteError(job, strerror(stored.errno));
  fileSystemAt(ctx.world, host, archive).remove(ctx, host, archive);
  return undefined;
}
