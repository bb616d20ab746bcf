/** Gives a checkout a Node that can run the build when the system's cannot. Plain JavaScript, because it runs on that Node. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';

/** The npm package's version is pinned in `package.json` and `package-lock.json` beside this file. */
const CONDA_PACKAGE = 'nodejs==24.16.0';
const SUPPORTED = '22.19 or a later 22, 24, or 26 and later';

/**
 * The build runs TypeScript files directly, and its tools refuse the short-lived versions 23 and 25.
 * @param {string} version
 * @returns {boolean}
 */
export function isSupported(version) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return (major === 22 && minor >= 19) || major === 24 || major >= 26;
}

/**
 * Runs an installer, and prints its output only if it fails. Output goes to stderr, because scripts read the archive's
 * name from the output of `npm pack`.
 * @param {string} command
 * @param {readonly string[]} args
 * @returns {boolean} False also when the command is not on PATH.
 */
function run(command, args) {
  const { status, stdout, stderr } = spawnSync(command, args, { encoding: 'utf8' });
  if (status !== 0 && (stdout || stderr)) console.error(`${command} failed:\n${stdout}${stderr}`);
  return status === 0;
}

/** @type {(folder: string) => string | undefined} */
function installFromConda(folder) {
  const channel = ['--override-channels', '--channel', 'conda-forge'];
  const isInstalled = run('micromamba', [
    'create',
    '--yes',
    '--quiet',
    '--prefix',
    folder,
    ...channel,
    CONDA_PACKAGE,
  ]);
  return isInstalled ? join(folder, 'bin/node') : undefined;
}

/** @type {(folder: string) => string | undefined} */
function installFromNpm(folder) {
  for (const name of ['package.json', 'package-lock.json'])
    cpSync(new URL(name, import.meta.url), join(folder, name));
  // The npm command that started this script passes its own flags on through the environment.
  const flags = ['--global=false', '--dry-run=false', '--include=optional', '--no-audit', '--no-fund'];
  const isInstalled = run('npm', ['ci', '--prefix', folder, ...flags]);
  return isInstalled ? join(folder, 'node_modules/.bin/node') : undefined;
}

/**
 * Returns the Node to build with. A replacement is linked into `node_modules/.bin`, where npm scripts and npx find it.
 * @param {{ root?: string, version?: string }} [options]
 * @returns {string}
 */
export function ensureNode({ root = '.', version = process.versions.node } = {}) {
  if (isSupported(version)) return process.execPath;
  const folder = resolve(root, 'node_modules/.node');
  const link = resolve(root, 'node_modules/.bin/node');
  for (const install of process.platform === 'win32' ? [] : [installFromConda, installFromNpm]) {
    rmSync(folder, { recursive: true, force: true });
    const program = install(folder);
    const added = program && spawnSync(program, ['--version'], { encoding: 'utf8' }).stdout?.trim();
    if (!program || !added) continue;
    mkdirSync(dirname(link), { recursive: true });
    rmSync(link, { force: true });
    symlinkSync(relative(dirname(link), program), link);
    console.error(
      `Added Node ${added.replace(/^v/, '')} in node_modules/.node, because Node ${version} cannot build Quorate.`,
    );
    return link;
  }
  throw new Error(
    `Node ${version} cannot build Quorate, and no other could be added. Install Node ${SUPPORTED}, then run npm ci again.`,
  );
}
