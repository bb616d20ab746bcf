/** `pct enter`, `exec`, `push`, `pull` and `fstrim`: commands that act inside a container. */

import { CT } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { bytesText } from '#simulator/os/format.ts';
import { changeMode, type PathContext, readFile, writeFile } from '../../files.ts';
import { mountedImage } from '../../loop-devices.ts';
import {
  type CommandDeclaration,
  type OptionDeclaration,
  type Parameters,
  stringOption,
} from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { holdLock } from '../../pve-cli/file-lock.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import { strerror } from '../../strerror.ts';
import type { ContainerView, Process, ProgramRun } from '../../types.ts';
import { shellQuoted } from '../core/shell-quote.ts';
import { requireGuest, requireUnlocked, vmidArgument } from '../guest/guest-helpers.ts';
import { isRunning } from '../guest/start-stop.ts';
import { openContainer } from './mounts.ts';

/**
 * Returns the view of a container running on this node.
 * @throws PveError if it is not running
 */
function requireRunning(process: Process, vmid: string, errorMessage: string): ContainerView {
  const container = openContainer(process, vmid, requireGuest(process, CT, vmid));
  return container && isRunning(process, vmid) ? container : fail(errorMessage);
}

function notRunning(vmid: string): string {
  return `container '${vmid}' not running!`;
}

/** The environment passed into the container: the calling shell's, or undefined with `--keep-env 0`. */
function inheritedEnv({ env }: Process, { text }: Parameters): Process['env'] | undefined {
  return text['keep-env'] === '0' ? undefined : env;
}

function enter(process: Process, parameters: Parameters): ProgramRun {
  const { vmid = '' } = parameters.text;
  const container = requireRunning(process, vmid, notRunning(vmid));
  process.ensureState('begun', () => ({ kind: 'begun' }));
  return process.login(process.host, container, inheritedEnv(process, parameters));
}

function execute(process: Process, parameters: Parameters): ProgramRun {
  const { rest, text } = parameters;
  const { vmid = '' } = text;
  const container = requireRunning(process, vmid, notRunning(vmid));
  if (rest.length === 0) fail('missing command');
  process.ensureState('begun', () => ({ kind: 'begun' }));
  const env = inheritedEnv(process, parameters);
  return process.spawn(process.host, rest.map(shellQuoted).join(' '), { container, ...(env ? { env } : {}) });
}

interface Copy {
  readonly from: PathContext;
  readonly path: string;
  readonly to: PathContext;
  readonly target: string;
  /** File mode in octal. */
  readonly perms: string | undefined;
}

/**
 * Copies a file between the host and a container, and sets its mode if one is given.
 * @throws PveError if the file cannot be read or written, or the mode is invalid
 */
function copy({ from, path, to, target, perms }: Copy): number {
  const content = readFile(from, path);
  if (!content.ok) return fail(`failed to open ${path}: ${strerror(content.errno)}`);
  const written = writeFile(to, target, content.value);
  if (!written.ok) return fail(`failed to create file: ${target}: ${strerror(written.errno)}`);
  if (perms === undefined) return 0;
  if (!/^[0-7]+$/.test(perms)) fail(`invalid mode: '${perms}'`);
  changeMode(to, target, Number.parseInt(perms, 8));
  return 0;
}

function transfer(process: Process, { text }: Parameters, isPush: boolean): ProgramRun {
  const { vmid = '', path = '', file = path, destination: target = '', perms } = text;
  const errorMessage = isPush
    ? 'can only push files to a running CT'
    : 'can only pull files from a running VM';
  const container = requireRunning(process, vmid, errorMessage);
  const { ctx, host, cwd } = process;
  const [outside, inside] = [
    { ctx, host, cwd },
    { ctx, host, container, cwd: '/' },
  ];
  const [from, to] = isPush ? [outside, inside] : [inside, outside];
  const task = { tool: CT.tool, type: isPush ? 'push_file' : 'pull_file', id: vmid };
  return runAsTask(process, task, function* (worker) {
    yield* holdLock(worker, configLock(CT, vmid));
    yield { for: 'time', ms: 10 };
    return copy({ from, path: file, to, target, perms });
  });
}

/** `pct fstrim`. ZFS datasets release free space themselves and do not support discard. */
function* trim(process: Process, { text }: Parameters): ProgramRun {
  const { vmid = '', 'ignore-mountpoints': ignoresMounts } = text;
  const { root, mounts } =
    openContainer(process, vmid, requireUnlocked(process, CT, vmid)) ?? fail(`CT ${vmid} has no disk here`);
  yield { for: 'time', ms: 10 };
  for (const { at, source } of [{ at: '/', source: root }, ...(ignoresMounts === '1' ? [] : mounts)]) {
    const mountPath = `/var/lib/lxc/${vmid}/rootfs${at}`;
    const image = mountedImage(process.ctx.world, process.host, source);
    if (!image) {
      process.err(`fstrim: ${mountPath}: the discard operation is not supported\n`);
      return 0;
    }
    process.out(`${mountPath}: ${bytesText(image.freeBytes, 1)} (${image.freeBytes} bytes) trimmed\n`);
  }
  return 0;
}

const vmid = vmidArgument(CT);
const perms: OptionDeclaration = stringOption('perms', 'Permissions of the new file in octal, such as 0644.');
const keepEnv: OptionDeclaration = {
  since: '8',
  name: 'keep-env',
  type: 'boolean',
  description: "Pass this shell's environment variables into the container. This is on by default.",
};

function command(
  declared: Omit<CommandDeclaration, 'run' | 'implementedBy'>,
  run: (process: Process, parameters: Parameters) => ProgramRun,
): CommandDeclaration {
  return {
    ...declared,
    implementedBy: 'PVE::CLI::pct',
    run: (process, parameters) => catchPveError(process, () => run(process, parameters)),
  };
}

export const execCommands: readonly CommandDeclaration[] = [
  command(
    { words: ['enter'], arguments: [vmid], options: [keepEnv], description: 'Open a shell in a container.' },
    enter,
  ),
  command(
    {
      words: ['exec'],
      arguments: [
        vmid,
        {
          ...stringOption('extra-args', 'Command to run, with its arguments. Put -- before it.'),
          isOptional: true,
          isRest: true,
        },
      ],
      options: [keepEnv],
      description: 'Run a command in a container.',
    },
    execute,
  ),
  command(
    {
      words: ['push'],
      arguments: [
        vmid,
        stringOption('file', 'Path of the source file on this node.'),
        stringOption('destination', 'Destination path in the container.'),
      ],
      options: [perms, unsimulatedOption('group'), unsimulatedOption('user')],
      description: 'Copy a file from this node into a container.',
    },
    (process, parameters) => transfer(process, parameters, true),
  ),
  command(
    {
      words: ['pull'],
      arguments: [
        vmid,
        stringOption('path', 'Path of the source file in the container.'),
        stringOption('destination', 'Destination path on this node.'),
      ],
      options: [perms, unsimulatedOption('group'), unsimulatedOption('user')],
      description: 'Copy a file from a container to this node.',
    },
    (process, parameters) => transfer(process, parameters, false),
  ),
  command(
    {
      words: ['fstrim'],
      arguments: [vmid],
      options: [
        {
          name: 'ignore-mountpoints',
          type: 'boolean',
          description: 'Trim only the root disk and skip the mount points.',
        },
      ],
      description: "Release the unused blocks of a container's volumes to the storage.",
    },
    trim,
  ),
];
