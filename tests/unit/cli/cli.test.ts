import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { COMMANDS } from '#cli/commands.ts';
import { main } from '#cli/main.ts';

async function run(...args: string[]) {
  const spies = [vi.spyOn(console, 'log'), vi.spyOn(console, 'error')].map((spy) =>
    spy.mockImplementation(() => {}),
  );
  const code = await main(args);
  const [out, err] = spies.map(({ mock }) => mock.calls.join('\n'));
  for (const spy of spies) spy.mockRestore();
  return { code, out, err };
}

it('has help for every command, and a version', async () => {
  for (const name of Object.keys(COMMANDS)) {
    expect((await run('--help')).out).toContain(`quorate ${name} `);
    expect(await run(name, '--help')).toEqual({
      code: 0,
      out: expect.stringContaining(`Usage: quorate ${name} `),
      err: '',
    });
  }
  expect((await run('--version')).out).toMatch(/^\d+\.\d+\.\d+$/);
});

it.each([
  [['exprot'], "Unknown command 'exprot'"],
  [['constructor'], "Unknown command 'constructor'"],
  [['--prot', '80'], "Unknown option '--prot'"],
  [['--port', 'http'], '--port must be a number'],
  [['--port', '70000'], '--port must be a number'],
  [['export'], 'Name exactly one directory'],
  [['export', 'out', '--site', 'example.org'], '--site must be an address'],
  [['export', 'out', '--base', '../x'], '--base must be a path'],
])('refuses %j', async (args, message) => {
  expect(await run(...args)).toEqual({ code: 1, out: '', err: expect.stringContaining(message) });
});

it('refuses a script that is too large or cannot be read, and names it', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'large.txt');
  writeFileSync(file, Buffer.alloc(5 * 2 ** 20 + 1));
  expect(await run('shell', '--script', file)).toEqual({
    code: 1,
    out: '',
    err: expect.stringContaining(`${file}: The script is larger than 5 MB.`),
  });
  expect((await run('shell', '--script', folder)).err).toContain(`${folder}: EISDIR`);
});

it('does not export over anything', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, '.hidden'), 'mine');
  expect((await run('export', folder)).err).toContain('is not empty');
  expect((await run('export', join(folder, '.hidden'))).err).toContain('is a file');
  expect(readdirSync(folder)).toEqual(['.hidden']);
});
