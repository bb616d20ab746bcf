import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ensureNode, isSupported } from '../../../tools/node/install.mjs';

const FAILS = 'echo no such package >&2; exit 1';
/** A talkative installer. Its program below `--prefix` prints a version, and has the installer's arguments as a comment. */
const installs = (folder) =>
  `all="$*"; while [ "$1" != --prefix ]; do shift; done; /bin/mkdir -p "$2/${folder}"; printf '#!/bin/sh\\necho v24.1.2\\n# %s' "$all" > "$2/${folder}/node"; /bin/chmod +x "$2/${folder}/node"; echo noise`;
const MICROMAMBA = installs('bin');
const NPM = installs('node_modules/.bin');

/** An empty checkout, on a system that has only the given programs. */
function checkout(programs) {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-')));
  mkdirSync(join(root, 'path'));
  for (const [name, script] of Object.entries(programs))
    writeFileSync(join(root, 'path', name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  vi.stubEnv('PATH', join(root, 'path'));
  const log = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(() => {
    vi.unstubAllEnvs();
    log.mockRestore();
    rmSync(root, { recursive: true });
  });
  return root;
}

it('knows which versions of Node can run the build', () => {
  const versions = ['20.20.2', '22.18.0', '22.19.0', '23.11.0', '24.0.0', '25.1.0', '26.0.0', '27.0.0'];
  expect(versions.filter(isSupported)).toEqual(['22.19.0', '24.0.0', '26.0.0', '27.0.0']);
});

describe.runIf(process.platform !== 'win32')('the Node of a checkout', () => {
  it('is the system’s when that is new enough', () => {
    const root = checkout({ micromamba: MICROMAMBA, npm: NPM });
    expect(ensureNode({ root, version: '24.1.0' })).toBe(process.execPath);
    expect(existsSync(join(root, 'node_modules'))).toBe(false);
  });

  it('comes from conda-forge when micromamba is there', () => {
    const root = checkout({ micromamba: MICROMAMBA, npm: NPM });
    const node = ensureNode({ root, version: '20.20.2' });
    expect(node).toBe(join(root, 'node_modules/.bin/node'));
    expect(readFileSync(node, 'utf8')).toMatch(
      /--override-channels --channel conda-forge nodejs==24\.\d+\.\d+/,
    );
  });

  it.each([{}, { micromamba: FAILS }])('otherwise comes from the pinned npm package: %o', (programs) => {
    const root = checkout({ ...programs, npm: NPM });
    expect(readFileSync(ensureNode({ root, version: '20.20.2' }), 'utf8')).toMatch(/^# ci /m);
    expect(readFileSync(join(root, 'node_modules/.node/package-lock.json'), 'utf8')).toContain('"integrity"');
  });

  it('is named in one line', () => {
    ensureNode({ root: checkout({ micromamba: MICROMAMBA }), version: '20.20.2' });
    expect(console.error.mock.calls).toEqual([
      [expect.stringMatching(/^Added Node 24\.1\.2 .*20\.20\.2.*$/)],
    ]);
  });

  it('shows why an installer failed', () => {
    expect(() => ensureNode({ root: checkout({ npm: FAILS }), version: '20.20.2' })).toThrow();
    expect(console.error.mock.calls).toEqual([['npm failed:\nno such package\n']]);
  });

  it('must be installed by the user when no replacement can be installed', () => {
    const root = checkout({ npm: 'exit 0' });
    expect(() => ensureNode({ root, version: '20.20.2' })).toThrow('Install Node 22.19');
  });
});
