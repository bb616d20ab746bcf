/** `pct create`: creates a container from a template. */

import { archiveBytes } from '#simulator/guests/container-disk.ts';
import { containerFiles } from '#simulator/guests/container-files.ts';
import { formatDiskEntry, parseDiskEntry } from '#simulator/guests/disks.ts';
import { CT } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { parseVolumeRequest } from '#simulator/guests/vm-disks.ts';
import { fingerprintOf } from '#simulator/os/network/ssh-keys.ts';
import { shadowLine } from '#simulator/os/shadow.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { isWritable } from '#simulator/pmxcfs/cluster-status.ts';
import { propertyString, REQUIRED_TEXT } from '#simulator/settings/schemas.ts';
import { formatSize } from '#simulator/settings/values.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import { storageRefusalText } from '#simulator/storage/texts.ts';
import { storageOf } from '#simulator/storage/volume-id.ts';
import { findVolume, volumesOf } from '#simulator/storage/volumes.ts';
import type { FilesToUnpack } from '#simulator/zfs/dataset/unpack.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { readFile } from '../../files.ts';
import { NotSimulated } from '../../not-simulated.ts';
import type { CommandDeclaration, OptionDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { fail, PveError } from '../../pve-cli/errors.ts';
import { holdLock } from '../../pve-cli/file-lock.ts';
import { ignoredOption, unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { copyLimit, fractionalBwlimitOption } from '../guest/bandwidth.ts';
import {
  awaitVmid,
  removeGuestConfig,
  requireFreeVmid,
  requireQuorum,
  vmidArgument,
  writeGuest,
} from '../guest/guest-helpers.ts';
import { createInPool, poolOption } from '../guest/pool.ts';
import { startLocalGuest } from '../guest/start-stop.ts';
import { storageArgument } from '../pvesm/arguments.ts';
import { allocateMounts, freeAllocatedVolumes, makeMountDirectories } from './mounts.ts';
import { newContainerDisk } from './new-disk.ts';
import { containerOptions, normaliseSettings } from './settings.ts';

type Settings = Readonly<Record<string, string>>;

const MIB = 2 ** 20;
/** Extraction speed of an archive, in bytes per second. */
const UNPACK_RATE = 200 * MIB;
/** Default settings of a new container. */
const DEFAULTS = { arch: 'amd64', memory: '512', ostype: 'debian', swap: '512' };
const HOST_KEY_TYPES = ['ecdsa', 'ed25519', 'rsa'];
const KEY_MS = 150;
const DEFAULT_GIB = '4';

/**
 * Parses the storage and size of the root disk from `--rootfs`: `vmdata:8`, or a size in GiB alone.
 * @throws PveError for any other form, which is not simulated
 */
function rootDisk({ rootfs = DEFAULT_GIB, storage = 'local' }: Settings) {
  const { volume, options } = parseDiskEntry('rootfs', rootfs);
  const asked = parseVolumeRequest(volume);
  if (!asked || Object.keys(options).length > 0)
    return fail(`pct create --rootfs ${rootfs}: not simulated yet`);
  return { sizeBytes: asked.sizeBytes, storage: asked.storage ?? storage };
}

/**
 * Reads a file of SSH public keys.
 * @throws PveError if it does not exist
 */
function keysIn(process: Process, path: string): string {
  const file = readFile(process, path);
  return file.ok ? file.value : fail(`unable to open file '${path}' - No such file or directory`);
}

function templatePath({ ctx, host }: Process, vmid: string, template: string): string {
  if (template.startsWith('/')) throw new NotSimulated('create from a path instead of STORAGE:vztmpl/NAME');
  const found = findVolume(ctx.world, host, template);
  if (!found.ok) return fail(`unable to create CT ${vmid} - ${storageRefusalText(found.refusal)}`);
  return found.value.content === 'vztmpl' ? found.value.path : fail(`'${template}' is not a template`);
}

function* unpack(worker: Process, archive: string, files: FilesToUnpack, limit: number): ProgramRun {
  const rate = Math.min(UNPACK_RATE, limit);
  worker.out(`extracting archive '${archive}'\n`);
  const bytes = archiveBytes(files);
  yield { for: 'time', ms: Math.ceil((bytes / rate) * 1000) };
  const size = `${Math.ceil(bytes / MIB)}MiB, ${Math.ceil(rate / MIB)}MiB/s`;
  worker.out(`Total bytes read: ${bytes} (${size})\nDetected container architecture: amd64\n`);
  return 0;
}

function* makeKeys(worker: Process, hostname: string): ProgramRun {
  for (const type of HOST_KEY_TYPES) {
    worker.out(`Creating SSH host key 'ssh_host_${type}_key' - this may take some time ...\n`);
    yield { for: 'time', ms: KEY_MS };
    const name = type === 'ed25519' ? hostname : `${type} ${hostname}`;
    worker.out(`done: ${fingerprintOf(name)} root@${hostname}\n`);
  }
  return 0;
}

function filesFor({
  worker,
  archive,
  config,
  password,
  keys,
}: Pick<NewContainer, 'archive' | 'config' | 'keys' | 'password'> & {
  readonly worker: Process;
}): FilesToUnpack {
  const { kernel } = worker.ctx.world;
  const rootLine = shadowLine('root', password, kernel.startEpochMs + kernel.nowMs);
  const resolver = readFile(worker, '/etc/resolv.conf');
  const timezone = worker.ctx.world.os[worker.host]?.timezone ?? 'Etc/UTC';
  const { hostname } = config;
  return containerFiles(config, {
    hostname,
    timezone,
    resolver: resolver.ok ? resolver.value : '',
    rootLine,
    ...(keys === undefined ? {} : { keys }),
    debian: /debian-(\d+)-/.exec(archive)?.[1] ?? '',
  });
}

interface NewContainer {
  readonly vmid: string;
  readonly archive: string;
  readonly config: Settings & { readonly hostname: string };
  readonly disk: ReturnType<typeof rootDisk>;
  readonly bwlimit: string | undefined;
  readonly password?: string;
  /** Authorised SSH public keys for root. */
  readonly keys?: string;
}

/**
 * Allocates all volumes and extracts the template. Cleans up after a failure or interruption.
 * @throws PveError
 */
function* buildContainer(
  worker: Process,
  { vmid, archive, config, disk, bwlimit, ...secret }: NewContainer,
): ProgramRun {
  const { ctx, host } = worker;
  const files = filesFor({ worker, archive, config, ...secret });
  const root = newContainerDisk(worker, { vmid, ...disk }, files);
  const made = [root];
  let isDone = false;
  try {
    const { config: mounted, made: others } = allocateMounts(worker, vmid, config);
    made.push(...others);
    writeGuest(worker, CT, vmid, { ...config, lock: 'create' });
    yield* unpack(worker, archive, files, copyLimit(worker, 'restore', [storageOf(root)], bwlimit));
    yield* makeKeys(worker, config.hostname);
    const rootfs = formatDiskEntry({ volume: root, options: { size: formatSize(disk.sizeBytes) } });
    writeGuest(worker, CT, vmid, { ...mounted, rootfs });
    makeMountDirectories(worker, vmid, { ...mounted, rootfs });
    isDone = true;
    return 0;
  } finally {
    // A node that has lost power cannot clean up.
    if (!isDone && ctx.world.os[host]?.boot === 'up') {
      freeAllocatedVolumes(worker, made);
      if (isWritable(ctx.world, host)) removeGuestConfig(worker, CT, vmid);
    }
  }
}

function* runCreateTask(worker: Process, vmid: string, template: string, given: Settings): ProgramRun {
  const {
    rootfs: _,
    storage: _storage,
    password,
    start,
    'ssh-public-keys': keyFile,
    'ignore-unpack-errors': _ignored,
    bwlimit,
    ...settings
  } = given;
  const ofRelease: Settings = isPveAtLeast(worker.ctx.world.os[worker.host], '9')
    ? { unprivileged: '1' }
    : {};
  const config = { ...DEFAULTS, ...ofRelease, hostname: `CT${vmid}`, ...normaliseSettings(worker, settings) };
  const secret = {
    ...(password === undefined ? {} : { password }),
    ...(keyFile === undefined ? {} : { keys: keysIn(worker, keyFile) }),
  };
  const archive = templatePath(worker, vmid, template);
  yield* holdLock(worker, configLock(CT, vmid));
  try {
    yield* buildContainer(worker, { vmid, archive, config, disk: rootDisk(given), bwlimit, ...secret });
  } catch (error) {
    if (!(error instanceof PveError)) throw error;
    fail(`unable to create CT ${vmid} - ${error.message}`);
  }
  return start === '1' ? yield* startLocalGuest(worker, CT, vmid) : 0;
}

function* create(process: Process, { text }: Parameters): ProgramRun {
  const { vmid = '', ostemplate = '', pool: _, ...all } = text;
  const unused = Object.keys(all).filter((key) => /^unused\d+$/.test(key));
  const given = Object.fromEntries(Object.entries(all).filter(([key]) => !unused.includes(key)));
  yield* waitForDelivery(process.ctx, process.host);
  requireQuorum(process);
  yield* awaitVmid(process, CT, vmid, 'create');
  requireFreeVmid(process, CT, vmid);
  for (const key of unused) process.err(`ignoring '${key}', cannot create/restore with unused volume\n`);
  return yield* runAsTask(process, { tool: CT.tool, type: 'vzcreate', id: vmid }, (worker) =>
    runCreateTask(worker, vmid, ostemplate, given),
  );
}

function templates({ ctx, host }: Pick<Process, 'ctx' | 'host'>): string[] {
  return storagesOf(ctx.world, host)
    .flatMap((storage) => volumesOf(ctx.world, host, storage))
    .flatMap(({ id, content }) => (content === 'vztmpl' ? [id] : []));
}

const CREATE_ONLY_OPTIONS: readonly OptionDeclaration[] = [
  { name: 'password', type: 'string', description: 'Password for root in the container.' },
  fractionalBwlimitOption,
  ignoredOption('ignore-unpack-errors', 'Continue after errors while extracting the archive.'),
  ...['force', 'ha-managed', 'restore', 'unique'].map((name) => unsimulatedOption(name)),
  poolOption,
  {
    name: 'ssh-public-keys',
    type: 'string',
    description: 'File with public SSH keys that may log in to the container as root.',
  },
  { name: 'start', type: 'boolean', description: 'Start the container after creating it.' },
  {
    ...storageArgument,
    description: 'Storage for the root disk, unless --rootfs names one. Default: local.',
  },
  {
    ...ignoredOption('unused[n]', 'Volume that belongs to the container but is not mounted.', 'string'),
    ...propertyString({ volume: REQUIRED_TEXT }, 'volume'),
    highestNumber: 255,
  },
];

export const createCommand: CommandDeclaration = {
  words: ['create'],
  implementedBy: 'PVE::API2::LXC',
  arguments: [
    { ...vmidArgument(CT), candidates: () => [], description: 'ID of the new container.' },
    {
      name: 'ostemplate',
      type: 'string',
      candidates: templates,
      description: 'Template to create the container from, as shown by pveam list.',
    },
  ],
  options: containerOptions('create', CREATE_ONLY_OPTIONS),
  description: 'Create a container from a template.',
  run: createInPool('vmid', create),
};
