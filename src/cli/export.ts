/** Implements `quorate export`, which writes the site into a directory for another web server. */
import { readdirSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { writeSite } from '#site/build/site-files.ts';
import { packagedSite, SITE_OPTIONS, settingsFrom } from './site.ts';

export function exportSite(args: readonly string[]): void {
  const { values, positionals } = parseArgs({
    args: [...args],
    options: SITE_OPTIONS,
    allowPositionals: true,
  });
  const [name] = positionals;
  if (!name || positionals.length > 1) throw new Error('Name exactly one directory: quorate export DIR');
  const settings = settingsFrom(values);
  const folder = resolve(name);
  const existing = statSync(folder, { throwIfNoEntry: false });
  if (existing && (!existing.isDirectory() || readdirSync(folder).length > 0)) {
    const problem = existing.isDirectory() ? 'is not empty' : 'is a file';
    throw new Error(`'${folder}' ${problem}, so nothing was written. Choose a new or empty directory.`);
  }
  const site = packagedSite(settings);
  writeSite(folder, site);
  console.log(`Wrote ${site.size} files to ${folder}. Serve this directory at the path ${settings.base}`);
}
