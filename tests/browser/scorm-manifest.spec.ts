/** The SCORM manifest of every kind of package, read by the browser's XML parser. The release tests check the real zips. */
import { expect } from '@playwright/test';
import { LANGUAGES } from '#i18n/language.ts';
import { COURSE } from '#site/course/course-map.ts';
import { scormOptions, scormPackage } from '#tools/package/scorm.ts';
import { manifestProblems } from '../release/support/scorm-manifest.ts';
import { test } from './support/test.ts';

const SITE = new Map(['index.html', 'größe & last.svg'].map((path) => [path, Buffer.from('')]));

test('the manifest is valid for the course and each module, with the longest id', async ({ page }) => {
  const options = scormOptions({ id: 'a.b_c-'.padEnd(64, '9') });
  for (const lang of LANGUAGES)
    for (const module of [undefined, ...COURSE])
      expect(await manifestProblems(page, scormPackage(SITE, { ...options, lang, module }))).toEqual([]);
});

const DAMAGE: readonly (readonly [string | RegExp, string, string])[] = [
  ['</resources>', '', 'not a well-formed manifest'],
  ['%20', '&', 'not a well-formed manifest'],
  [/xmlns:adlcp="[^"]*"/, '', 'not a well-formed manifest'],
  ['imscp_rootv1p1p2', 'imscp_v1p1', 'manifest: unknown element'],
  [/(<metadata>.*<\/metadata>)(.*)(?=<\/manifest>)/s, '$2$1', 'manifest: wrong children'],
  [' type="webcontent"', '', 'resource: wrong attribute type'],
  ['identifier="item"', 'identifier="1st"', 'item: wrong attribute identifier'],
  ['identifier="item"', 'identifier="site"', 'repeated identifier site'],
  ['default="course"', 'default="site"', 'unknown organization site'],
  ['identifierref="site"', 'identifierref="course"', 'unknown resource course'],
  ['<title>', `<title>${'x'.repeat(200)}`, 'title: wrong text'],
  ['%20', ' ', 'file: wrong attribute href'],
  ['<file href="index.html"/>', '', 'unlisted file index.html'],
  ['"index.html"', '"gone.html"', 'missing file gone.html'],
];

test('the check of the manifest notices damage', async ({ page }) => {
  const files = scormPackage(SITE, { ...scormOptions({ id: 'quorate' }), lang: 'en' });
  for (const [from, to, problem] of DAMAGE) {
    const damaged = Buffer.from(String(files.get('imsmanifest.xml')).replace(from, to));
    expect(await manifestProblems(page, new Map(files).set('imsmanifest.xml', damaged))).toContain(problem);
  }
});
