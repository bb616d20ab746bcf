/**
 * Determines whether `dist/` is a complete build of the current sources and settings. A build writes a stamp file
 * with hashes of its inputs and output, so contents are compared, not dates.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const STAMP = 'build/dist.stamp';
const SOURCES = ['content', 'labs', 'public', 'src', 'tools', 'node_modules/.package-lock.json'];
const CONFIG_FILE = /\.([cm]?[jt]s|json)$|^\.env/;
const SETTINGS = ['BASE', 'SITE', 'LEGAL_NOTICE_URL', 'PRIVACY_URL'];

function hashFiles(root: string, paths: readonly string[]): string {
  const hash = createHash('sha256');
  function add(path: string): void {
    const file = join(root, path);
    const stats = statSync(file, { throwIfNoEntry: false });
    if (stats?.isDirectory()) for (const name of readdirSync(file).sort()) add(`${path}/${name}`);
    else if (stats?.isFile()) hash.update(`${path}\0${stats.size}\0`).update(readFileSync(file));
  }
  for (const path of paths) add(path);
  return hash.digest('hex');
}

function describeInputs(root: string, env: NodeJS.ProcessEnv): string {
  const configs = readdirSync(root).filter((name) => CONFIG_FILE.test(name));
  return JSON.stringify({
    files: hashFiles(root, [...SOURCES, ...configs.sort()]),
    settings: SETTINGS.map((name) => env[name] ?? ''),
    mode: env.NODE_ENV || 'production',
    node: process.version,
  });
}

const stampOf = (root: string, inputs: string) => `${inputs}\n${hashFiles(root, ['dist'])}\n`;

export function isBuildCurrent(root = '.', env = process.env): boolean {
  const file = join(root, STAMP);
  return existsSync(file) && readFileSync(file, 'utf8') === stampOf(root, describeInputs(root, env));
}

/**
 * Records the build's inputs, and returns a function to call after a successful build. That function writes the stamp
 * file, unless a source has changed meanwhile.
 */
export function beginBuild(root = '.', env = process.env): () => void {
  const inputs = describeInputs(root, env);
  return () => {
    if (describeInputs(root, env) !== inputs) return;
    const file = join(root, STAMP);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, stampOf(root, inputs));
  };
}
