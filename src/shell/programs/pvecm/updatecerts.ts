import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { ensureBaseFiles } from '#simulator/pmxcfs/base-files.ts';
import { isMounted, isWritable } from '#simulator/pmxcfs/cluster-status.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun } from '../../types.ts';

const CERTIFICATE_MS = 900;
/** Polling interval and timeout while updatecerts waits for the pmxcfs mount and for quorum. */
const POLL_MS = 5000;
const TIMEOUT_MS = 80_000;

/**
 * Creates this node's directories, certificate and keys, and prints the progress. `isForced` always generates a new
 * certificate.
 */
export function* writeNodeFiles(
  process: Process,
  isForced: boolean,
  log = (text: string) => process.out(text),
): ProgramRun {
  const { ctx, host } = process;
  log('(re)generate node files\n');
  if (isForced) log('generate new node certificate\n');
  yield { for: 'time', ms: CERTIFICATE_MS };
  ensureBaseFiles(ctx, host, isForced);
  const isPinned = isPveAtLeast(ctx.world.os[host], '8');
  log(`merge authorized SSH keys${isPinned ? '' : ' and known hosts'}\n`);
  return 0;
}

function* waitForCluster(process: Process, log: (text: string) => void): ProgramRun {
  const { ctx, host } = process;
  const giveUpAtMs = ctx.nowMs + TIMEOUT_MS;
  while (!isMounted(ctx.world, host) || !isWritable(ctx.world, host)) {
    if (ctx.nowMs >= giveUpAtMs) {
      fail(
        'got timeout when trying to ensure cluster certificates and base file hierarchy is set up - ' +
          'no quorum (yet) or hung pmxcfs?',
      );
    }
    log('waiting for pmxcfs mount to appear and get quorate...\n');
    yield { for: 'time', ms: POLL_MS };
  }
  return 0;
}

function* updatecerts(process: Process, { text }: Parameters): ProgramRun {
  const log = text.silent === '1' ? () => undefined : (line: string) => process.out(line);
  yield* waitForCluster(process, log);
  yield* writeNodeFiles(process, text.force === '1', log);
  return 0;
}

export const updatecertsCommand: CommandDeclaration = {
  words: ['updatecerts'],
  implementedBy: 'PVE::CLI::pvecm',
  arguments: [],
  options: [
    {
      name: 'force',
      type: 'boolean',
      description: 'Generate a new certificate even if the node already has one.',
    },
    {
      name: 'silent',
      type: 'boolean',
      description: 'Hide progress messages and ignore errors. Without quorum, nothing is updated.',
    },
    {
      since: '8',
      name: 'unmerge-known-hosts',
      type: 'boolean',
      description:
        'Stop using the cluster-wide SSH known_hosts file of older releases. The simulator ignores this option.',
    },
  ],
  description: "Regenerate this node's certificates, SSH key links and base directories.",
  run: (process, parameters) => catchPveError(process, () => updatecerts(process, parameters)),
};
