/**
 * Packs the npm archive from a git URL. npm clones, installs and builds as it does for `npm install git+…`, so this one
 * build tests that route and also provides the site for all other tests.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import manifest from '../../package.json' with { type: 'json' };
import { BUILD_CACHES, KEPT_CACHES } from './build-caches.ts';
import { USER_ENV } from './user-env.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-pack-'));
const repository = join(folder, 'quorate.git');
const shell = join(folder, 'shell');
const env = { ...USER_ENV, KEPT_CACHES: resolve(KEPT_CACHES) };

/** npm deletes its clone after packing, so the shell that runs the build also saves the caches. */
const SHELL_SCRIPT = `#!/bin/sh
sh "$@" || exit
[ -d build/npm ] || exit 0
mkdir -p "$KEPT_CACHES/node_modules"
for cache in ${BUILD_CACHES.join(' ')}; do
  if [ -d "$cache" ]; then cp -R "$cache" "$KEPT_CACHES/$cache"; fi
done
`;

function run(cwd: string, command: string, ...args: string[]): void {
  execFileSync(command, args, { cwd, env, stdio: 'inherit' });
}

function git(...args: string[]): void {
  const config = [
    '-c',
    'user.name=test',
    '-c',
    'user.email=test@example.org',
    '-c',
    'gc.auto=0',
    '-c',
    'maintenance.auto=false',
  ];
  run('.', 'git', '--git-dir', repository, '--work-tree', '.', ...config, ...args);
}

// Ctrl+C also ends the command that is running. Outliving it lets the folder be removed below.
process.on('SIGINT', () => undefined);

try {
  // Commit to a temporary repository, so that this also works with uncommitted changes and in a source archive
  // without git history.
  run(folder, 'git', 'init', '--quiet', '--bare', repository);
  git('add', '.');
  git('commit', '--quiet', '--no-gpg-sign', '-m', 'Test');
  writeFileSync(shell, SHELL_SCRIPT, { mode: 0o755 });
  const options = ['--prefer-offline', '--loglevel', 'warn', '--pack-destination', resolve('build/release')];
  run(folder, 'npm', 'pack', ...options, '--script-shell', shell, `git+${pathToFileURL(repository)}`);
  rmSync('build/npm', { recursive: true, force: true });
  const archive = `build/release/quorate-${manifest.version}.tgz`;
  run('.', 'tar', '-xzf', archive, '--strip-components=1', 'package/build/npm');
} finally {
  rmSync(folder, { recursive: true, force: true });
}
