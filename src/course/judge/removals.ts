/**
 * Finds the parts (see `parts.ts`) and files that a learner has removed from the cluster, and reports each as a harm:
 * damage that counts against the learner when an exercise is graded. Deleting a broken part ends its symptoms and
 * lowers no working redundancy, so no other check notices it.
 *
 * The caller tests each harm on the states of the author's sample solution too. It drops the harm if `isMet` (the
 * sample has done the same) or `isExcusedBy` holds for one of them.
 */
import { fillPlaceholders } from '#i18n/placeholders.ts';
import type { World } from '../exercise/exercise.ts';
import { nodesOf } from '../exercise/facts/since-start.ts';
import type { Wording } from '../exercise/sentence.ts';
import type { PossibleHarm } from './harm.ts';
import { CLUSTER_PARTS, currentNodes, type PartKind, POOL_PARTS, POOL_REMOVED } from './parts.ts';

/** Returns the possible harms for what the cluster had at the `start` and lacks in `world`, after the work. */
export type RemovalFinder = (start: World, world: World, wording: Wording) => PossibleHarm[];

/** Matches the files that programs maintain, and those whose entries are parts of their own. */
const IGNORED_FILE =
  /known_hosts|_history$|^\/etc\/pve\/(nodes\/|ha\/|priv\/lock\/|(replication|jobs|storage)\.cfg$)/;

/** A part counts as removed only if its owner has fewer of its kind, so it may be created again under another name. */
function removedParts({ id, list, coveredBy = [] }: PartKind): RemovalFinder {
  const namesIn = (world: World, owner: string | undefined) =>
    new Set(list(world).flatMap((part) => (part.owner === owner ? [part.name] : [])));
  const versionIn = (world: World, owner: string | undefined, name: string) =>
    list(world).find((part) => part.owner === owner && part.name === name)?.version;
  return (start, world, { sentences }) =>
    [...new Set(list(start).map(({ owner }) => owner))].flatMap((owner) => {
      const before = namesIn(start, owner);
      const after = namesIn(world, owner);
      if (after.size >= before.size) return [];
      return [...before]
        .filter((name) => !after.has(name))
        .map((name) => ({
          id,
          coveredBy,
          text: fillPlaceholders(sentences[`harm.${id}`] ?? id, { name, owner: owner ?? '' }),
          isMet(other: World) {
            const names = namesIn(other, owner);
            const hasLostAsMany = names.size <= after.size;
            const hasLostThisPart = names.size < before.size && !names.has(name);
            return hasLostAsMany || hasLostThisPart;
          },
          // A part that the sample solution leaves unchanged is not what the task is about.
          isExcusedBy(sample: World) {
            const version = versionIn(start, owner, name);
            return version !== undefined && version === versionIn(sample, owner, name);
          },
        }));
    });
}

interface StoredFile {
  readonly host: string;
  readonly path: string;
  /** Changes when the file is edited or restored. */
  readonly version: string;
}

/** The files in `/etc`, `/root` and the pools that are not empty, by host and path. All nodes share `/etc/pve`. */
function filesOf(world: World): ReadonlyMap<string, StoredFile> {
  const local = Object.entries(world.os).flatMap(([host, { files }]) =>
    Object.entries(files)
      .filter(([path, { kind }]) => kind === 'file' && /^\/(etc|root)\//.test(path))
      .map(([path, { content }]) => ({ key: `${host} ${path}`, host, path, version: content })),
  );
  const shared = currentNodes(world).flatMap((host) =>
    Object.entries(world.pmxcfs.hosts[host]?.database.entries ?? {}).map(([path, { content }]) => ({
      key: path,
      host,
      path: `/etc/pve/${path}`,
      version: content,
    })),
  );
  const pooled = nodesOf(world).flatMap((host) =>
    Object.values(world.zfs[host]?.pools ?? {})
      .flatMap(({ state, content }) => (state === 'destroyed' ? [] : Object.entries(content.datasets)))
      .flatMap(([dataset, { head }]) =>
        Object.entries(head.objects)
          .filter(([, { kind }]) => kind === 'file')
          .map(([name, file]) => ({
            key: `${host} ${dataset}/${name}`,
            host,
            path: `${dataset}/${name}`,
            version: JSON.stringify(file),
          })),
      ),
  );
  const kept = [...local, ...shared, ...pooled].filter(
    ({ path, version }) => version.trim() !== '' && !IGNORED_FILE.test(path),
  );
  return new Map(kept.map((file) => [file.key, file]));
}

/** A deleted or emptied file counts only if the sample solution changes it, which makes it the thing to repair. */
const removedFiles: RemovalFinder = (start, world, { sentences }) => {
  const filesByWorld = new Map<World, ReturnType<typeof filesOf>>();
  const fileIn = (state: World, key: string) => {
    if (!filesByWorld.has(state)) filesByWorld.set(state, filesOf(state));
    return filesByWorld.get(state)?.get(key);
  };
  return [...filesOf(start)]
    .filter(([key]) => !fileIn(world, key))
    .map(([key, { host, path, version }]) => ({
      id: 'file-removed',
      text: fillPlaceholders(sentences['harm.file-removed'] ?? path, { host, path }),
      isMet: (other) => !fileIn(other, key),
      isExcusedBy: (sample) => fileIn(sample, key)?.version === version,
      coveredBy: ['file-lost', 'dataset-removed', POOL_REMOVED],
    }));
};

/** The checks for drills and exam incidents, whose task is written as a support ticket. */
export const TICKET_REMOVALS: readonly RemovalFinder[] = CLUSTER_PARTS.map(removedParts);

/** The checks for exercises that consist of steps, such as labs. */
export const STEP_REMOVALS: readonly RemovalFinder[] = [
  ...TICKET_REMOVALS,
  ...POOL_PARTS.map(removedParts),
  removedFiles,
];
