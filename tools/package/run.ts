/** `npm run package`: a zip of the site and one SCORM 1.2 package per language, and on request per module. */

import { readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import manifest from '../../package.json' with { type: 'json' };
import { LANGUAGES } from '../../src/i18n/language.ts';
import { siteFor, unzipSite, zipSite } from '../../src/site/build/portable.ts';
import { buildSettings } from '../../src/site/build/settings.ts';
import type { SiteFiles } from '../../src/site/build/site-files.ts';
import { COURSE } from '../../src/site/course/course-map.ts';
import { buildNpmFiles, PORTABLE_ARCHIVE } from './npm-files.ts';
import { namedModules, scormOptions, scormPackage, scormSite } from './scorm.ts';

function writeArchive(kind: string, files: SiteFiles): void {
  const path = `build/quorate-${manifest.version}-${kind}.zip`;
  const archive = zipSite(files);
  writeFileSync(path, archive);
  console.log(`${path}: ${files.size} files, ${(archive.length / 1e6).toFixed(1)} MB`);
}

try {
  const { values } = parseArgs({
    options: {
      base: { type: 'string' },
      'no-build': { type: 'boolean' },
      id: { type: 'string' },
      completion: { type: 'string' },
      modules: { type: 'boolean' },
      module: { type: 'string', multiple: true },
    },
  });
  const options = scormOptions(values);
  const modules = values.modules ? COURSE : namedModules(values.module ?? []);
  const settings = buildSettings();
  if (!values['no-build']) await buildNpmFiles();
  const portable = unzipSite(readFileSync(PORTABLE_ARCHIVE));
  writeArchive('site', siteFor(portable, settings));
  for (const lang of LANGUAGES) {
    const site = await scormSite(portable, lang, settings);
    writeArchive(`scorm-${lang}`, scormPackage(site, { ...options, lang }));
    for (const module of modules)
      writeArchive(`scorm-${lang}-${module.id}`, scormPackage(site, { ...options, lang, module }));
  }
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
