import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';

/** A folder with these executable files and with copies from the repository. It is deleted after the test. */
export function tempProject(files: Readonly<Record<string, string>>, copies: readonly string[] = []) {
  const root = mkdtempSync(join(tmpdir(), 'quorate-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  function write(path: string, text: string): void {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: 0o755 });
  }
  for (const [path, text] of Object.entries(files)) write(path, text);
  for (const path of copies) write(path, readFileSync(path, 'utf8'));
  return { root, write };
}
