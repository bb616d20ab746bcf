/** `npm run package`: a zip of the site and one SCORM 1.2 package per language, and on request per module. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { LANGUAGES } from '#i18n/language.ts';
import { siteFor, unzipSite, zipSite } from '#site/build/portable.ts';
import type { SiteFiles } from '#site/build/site-files.ts';
import manifest from '../../package.json' with { type: 'json' };
import { buildNpmFiles, PORTABLE_ARCHIVE } from './npm-files.ts';
import { GRADING_ADVICE, HELP, type PackageOptions, parseOptions } from './options.ts';
import { scormPackage, scormSite } from './scorm.ts';

function writeArchive(kind: string, files: SiteFiles): void {
  const path = `build/quorate-${manifest.version}-${kind}.zip`;
  const archive = zipSite(files);
  writeFileSync(path, archive);
  console.log(`${path}: ${files.size} files, ${(archive.length / 1e6).toFixed(1)} MB`);
}

async function writePackages({ scorm, modules, settings, shouldBuild }: PackageOptions): Promise<void> {
  if (shouldBuild) await buildNpmFiles();
  else if (!existsSync(PORTABLE_ARCHIVE))
    throw new Error(
      '--no-build needs the build of an earlier run, and there is none. Run the command without --no-build.',
    );
  const portable = unzipSite(readFileSync(PORTABLE_ARCHIVE));
  writeArchive('site', siteFor(portable, settings));
  for (const lang of LANGUAGES) {
    const site = await scormSite(portable, lang, settings);
    writeArchive(`scorm-${lang}`, scormPackage(site, { ...scorm, lang }));
    for (const module of modules)
      writeArchive(`scorm-${lang}-${module.id}`, scormPackage(site, { ...scorm, lang, module }));
  }
  console.log(GRADING_ADVICE[scorm.completion]);
}

try {
  const options = parseOptions(process.argv.slice(2));
  if (options === 'help') console.log(HELP);
  else await writePackages(options);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
