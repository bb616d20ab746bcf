/** Asks git which files have changed since a base commit. Uncommitted and new files count too. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** One changed file. `before` is undefined if it is new, and `after` if it was deleted. */
export interface Change {
  readonly path: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

export interface Work {
  /** The base commit's short hash and subject. */
  readonly base: string;
  readonly changes: readonly Change[];
  /** The text of each file that exists now and is not ignored. Recordings and pictures have no text. */
  readonly files: ReadonlyMap<string, string>;
}

/** A mistake in the command, as opposed to a fault of this program. */
export class UsageError extends Error {}

/** Without an argument, the base is where the work left the first of these that exists. */
const DEFAULT_BRANCHES = ['@{upstream}', 'origin/HEAD', 'main', 'HEAD'];

const HAS_NO_REFERENCES = /^tests\/recordings\/|^labs\/released\/|\.(png|jpe?g|svg)$/;

/** Returns undefined if git fails. */
function git(root: string, ...args: string[]): string | undefined {
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 30 });
  return status === 0 ? stdout : undefined;
}

function listFiles(root: string, command: string, ...args: string[]): string[] {
  const output = git(root, command, '-z', ...args);
  if (output === undefined) throw new Error(`git ${command} failed.`);
  return output.split('\0').filter((path) => path !== '');
}

function findBase(root: string, wanted: string | undefined): string {
  if (git(root, 'rev-parse', '--show-prefix')?.trim() !== '' || !git(root, 'rev-parse', 'HEAD'))
    throw new UsageError('This is not a git checkout, so the changes are unknown. Use: npm test -- all');
  for (const name of wanted === undefined ? DEFAULT_BRANCHES : [wanted]) {
    const commit = git(root, 'merge-base', 'HEAD', name);
    if (commit) return commit.trim();
  }
  if (git(root, 'rev-parse', '--verify', '--quiet', `${wanted}^{commit}`))
    throw new UsageError(`'${wanted}' has no history in common with this checkout.`);
  const hint = existsSync(join(root, `${wanted}`)) ? ' The changed files are found without being named.' : '';
  throw new UsageError(`There is no commit or branch '${wanted}'.${hint}`);
}

/** @throws UsageError if `root` is no checkout, or `wanted` no commit. */
export function readWork(root: string, wanted?: string): Work {
  const base = findBase(root, wanted);
  const read = (path: string): string | undefined =>
    existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : undefined;
  // A nested repository is listed as a folder.
  const untracked = listFiles(root, 'ls-files', '--others', '--exclude-standard').filter(
    (path) => !path.endsWith('/'),
  );
  const changed = listFiles(root, 'diff', '--name-only', '--no-renames', base, '--');
  const present = [...listFiles(root, 'ls-files'), ...untracked].filter((path) =>
    existsSync(join(root, path)),
  );
  return {
    base: git(root, 'log', '-1', '--format=%h "%s"', base)?.trim() ?? base,
    changes: [...new Set([...changed, ...untracked])]
      .sort()
      .map((path) => ({ path, before: git(root, 'show', `${base}:${path}`), after: read(path) })),
    files: new Map(present.map((path) => [path, HAS_NO_REFERENCES.test(path) ? '' : (read(path) ?? '')])),
  };
}
